import type { Download, Locator, Page } from '@playwright/test';
import { label, namedBy, startingWith } from '../labels.ts';

type Way =
  | 'mermaid'
  | 'picture'
  | 'design'
  | 'page'
  | 'document'
  | 'review'
  | 'table'
  | 'embed'
  | 'link';

/** The popover with everything that leaves the page. */
export class ExportDriver {
  readonly root: Locator;
  /** The picture as documents show it. */
  readonly preview: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByRole('dialog', namedBy('export:title'));
    this.preview = this.root.getByRole('img', namedBy('export:picture.preview'));
  }

  /** Opens the folds “Documents and tables” and “More”, unless they are open. */
  async showMore(): Promise<void> {
    const fold = (name: 'documents' | 'more'): Locator =>
      this.root.locator('details:not([open]) > summary', {
        hasText: startingWith(`export:${name}.name`),
      });
    await this.button('design').waitFor();
    for (const name of ['documents', 'more'] as const)
      if (await fold(name).isVisible()) await fold(name).click();
  }

  /** Turns on “Include the design”. */
  async includeDesign(): Promise<void> {
    await this.root.locator('summary', { hasText: startingWith('export:picture.options') }).click();
    await this.root.getByRole('checkbox', namedBy('export:picture.carry')).click();
  }

  /** The button in the row of a way. */
  button(way: Way): Locator {
    // Matches the case, because the row “Table” also has a button “Copy table”.
    return this.root.getByRole('button', { name: new RegExp(label(`export:${way}.name`)) });
  }

  /** The source of the shown picture. */
  async svg(): Promise<string> {
    return this.preview.evaluate(async (image) =>
      (await fetch((image as HTMLImageElement).src)).text(),
    );
  }

  /** @param format as its list names it */
  async download(
    what: 'picture' | 'document' | 'review' | 'table',
    format?: string,
  ): Promise<Download> {
    if (what !== 'picture') await this.showMore();
    if (format !== undefined) {
      await this.root.getByRole('combobox', namedBy(`export:${what}.format`)).click();
      await this.#page.getByRole('option', { name: format, exact: true }).click();
    }
    const download = this.#page.waitForEvent('download');
    await (
      what === 'picture'
        ? this.root.getByRole('button', { name: label('export:download'), exact: true })
        : this.button(what)
    ).click();
    return download;
  }
}
