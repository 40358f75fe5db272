import { expect, type Download, type Locator, type Page } from '@playwright/test';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { named } from '../labels.ts';

/** The files of the bundle below the canvas. */
export class ConfigsDriver {
  readonly root: Locator;
  readonly tree: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByTestId(testIds.configs);
    this.tree = this.root.getByRole('tree', named('configs:files'));
  }

  /** Opens a file by its path, using the filter. */
  async open(path: string): Promise<void> {
    const filter = this.root.getByRole('searchbox', named('configs:search'));
    await filter.fill(path);
    await this.tree.getByTitle(path, { exact: true }).click();
    await expect(this.file(path)).toBeVisible();
    await filter.fill('');
  }

  /** The view of a file that is open. */
  file(path: string): Locator {
    return this.root.getByRole('region', { name: path, exact: true });
  }

  /** The lines of the open file that are in view. */
  content(path: string): Locator {
    return this.file(path).getByRole('textbox', { name: path });
  }

  /** The lines of the open file that changed since the export. */
  changedLines(path: string): Locator {
    return this.content(path).locator('.cm-changedLine');
  }

  async downloadZip(): Promise<Download> {
    const download = this.#page.waitForEvent('download');
    await this.root.getByRole('button', named('configs:downloadZip')).click();
    return download;
  }
}
