import type { Download, Locator, Page } from '@playwright/test';
import { named, startingWith, type KeyIn } from '../labels.ts';

/** The dialog with everything that leaves the page. */
export class ExportDriver {
  readonly root: Locator;
  /** The picture as documents show it. */
  readonly preview: Locator;
  readonly link: Locator;
  readonly copyLink: Locator;
  /** HTML that embeds the design. */
  readonly code: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByRole('dialog', named('export:title'));
    this.preview = this.root.getByRole('img', named('export:picture.preview'));
    this.link = this.root.getByRole('textbox', named('export:link.label'));
    this.copyLink = this.root.getByRole('button', named('export:link.copy'));
    this.code = this.root.getByRole('textbox', named('export:embed.code'));
  }

  async show(tab: KeyIn<'export:tabs.'>): Promise<void> {
    await this.root.getByRole('tab', named(`export:tabs.${tab}`)).click();
  }

  /** The source of the shown picture. */
  async svg(): Promise<string> {
    return this.preview.evaluate(async (image) =>
      (await fetch((image as HTMLImageElement).src)).text(),
    );
  }

  /** Clicks a button that downloads a file. */
  async download(button: KeyIn<'export:'>): Promise<Download> {
    const download = this.#page.waitForEvent('download');
    await this.root.getByRole('button', named(`export:${button}`)).click();
    return download;
  }

  /** Chooses an option that has an explanation. */
  async choose(option: KeyIn<'export:'>): Promise<void> {
    await this.root.getByRole('radio', { name: startingWith(`export:${option}`) }).click();
  }

  async chooseSize(size: KeyIn<'export:embed.sizes.'>): Promise<void> {
    await this.root.getByRole('combobox', named('export:embed.size')).click();
    await this.#page.getByRole('option', named(`export:embed.sizes.${size}`)).click();
  }

  async chooseTheme(theme: KeyIn<'export:themes.'>): Promise<void> {
    await this.root.getByRole('radio', named(`export:themes.${theme}`)).click();
  }
}
