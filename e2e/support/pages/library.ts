import { type Locator, type Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { namedBy, type Data, type KeyIn } from '../labels.ts';

/** The dialog with all designs in this browser. */
export class LibraryDriver {
  readonly root: Locator;
  readonly search: Locator;
  readonly rows: Locator;
  readonly note: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByTestId(testIds.library);
    this.search = this.root.getByRole('textbox', namedBy('library:search'));
    this.rows = this.root.getByRole('list').getByRole('listitem');
    this.note = this.root.getByRole('status').last();
  }

  async open(): Promise<void> {
    await this.#page.locator('[data-action=show-library]').click();
    await this.root.locator(':focus').waitFor();
  }

  /** Opens the dialog and clicks one of its ways to another design. */
  async start(action: 'new-design' | 'open-file' | 'import-text'): Promise<void> {
    await this.open();
    await this.root.locator(`[data-action="${action}"]`).click();
  }

  row(name: string): Locator {
    return this.root.getByRole('listitem', { name, exact: true });
  }

  button(label: KeyIn<'library:'>, data?: Data): Locator {
    return this.root.getByRole('button', namedBy(`library:${label}`, data));
  }

  async show(what: 'designs' | 'trash'): Promise<void> {
    await this.root.getByRole('radio', namedBy(`library:${what}`)).click();
  }

  async importZip(name: string, content: Buffer): Promise<void> {
    const chooser = this.#page.waitForEvent('filechooser');
    await this.button('import').click();
    await (await chooser).setFiles({ name, mimeType: 'application/zip', buffer: content });
  }
}
