import { expect, type Download, type Locator, type Page } from '@playwright/test';
import { viewOf } from '../../src/picture/mermaid/registry.ts';
import type { ViewId } from '../../src/picture/mermaid/view.ts';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { named, type KeyIn } from '../labels.ts';

/** The diagrams of the design below the canvas. */
export class DiagramDriver {
  readonly root: Locator;
  /** The picture of a Mermaid view. */
  readonly picture: Locator;
  readonly text: Locator;
  /** Whether the text agrees with the canvas. */
  readonly state: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByTestId(testIds.diagram);
    this.picture = this.root.getByRole('img', named('diagram:pictureDescribed'));
    this.text = this.root.getByRole('textbox', named('diagram:text'));
    this.state = this.root.locator('output[data-status]');
  }

  async chooseView(view: ViewId): Promise<void> {
    await this.root.getByRole('combobox', named('diagram:view')).click();
    await this.#page.getByRole('option', named(viewOf(view).title)).click();
  }

  async chooseDirection(direction: 'LR' | 'TD'): Promise<void> {
    await this.root.getByRole('radio', { name: direction, exact: true }).click();
  }

  async chooseTheme(theme: 'Light' | 'Dark' | 'Both'): Promise<void> {
    await this.root.getByRole('radio', named(`diagram:theme${theme}`)).click();
  }

  /** Chooses in one of the menus of the toolbar. */
  async choose(
    menu: 'options' | 'copy' | 'download',
    item: KeyIn<'diagram:'>,
    role: 'menuitem' | 'menuitemradio' | 'menuitemcheckbox' = 'menuitem',
  ): Promise<void> {
    await this.root.getByRole('button', named(`diagram:${menu}`)).click();
    await this.#page.getByRole(role, named(`diagram:${item}`)).click();
  }

  /** Copies the diagram in a format and returns the clipboard text. */
  async copy(format: KeyIn<'diagram:formats.'>): Promise<string> {
    await this.#page.evaluate(() => navigator.clipboard.writeText(''));
    await this.choose('copy', `formats.${format}`);
    const read = (): Promise<string> => this.#page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(read).not.toBe('');
    return read();
  }

  async download(format: KeyIn<'diagram:formats.'>): Promise<Download> {
    const download = this.#page.waitForEvent('download');
    await this.choose('download', `formats.${format}`);
    return download;
  }

  /** Opens a Mermaid view and waits for its picture. */
  async show(view: ViewId): Promise<void> {
    await this.chooseView(view);
    await this.drawn(view);
  }

  /** Waits for the picture of a view. Mermaid is slow, especially the first time. */
  async drawn(view: ViewId): Promise<void> {
    const { name } = named('diagram:pictureDescribed', { view: viewOf(view).title });
    await expect(this.picture).toHaveAccessibleName(name);
  }

  /** Text of a picture as SVG. */
  async svg(picture = this.picture): Promise<string> {
    return picture.evaluate(async (image) => (await fetch((image as HTMLImageElement).src)).text());
  }
}
