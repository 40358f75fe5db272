import { expect, type Locator, type Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { label, namedBy, type KeyIn, type LabelText } from '../labels.ts';

/** A point of a shape that no link or icon covers, in CSS pixels from its upper left corner. */
const corner = { x: 14, y: 5 };

/** The chips and the answer of “What if this fails?”. */
export class SimulationDriver {
  readonly strip: Locator;
  readonly answer: Locator;
  /** “The API keeps working” */
  readonly headline: Locator;
  /** “zone-a is lost.” */
  readonly sentence: Locator;
  /** What happens, with its times. */
  readonly times: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.strip = page.getByTestId(testIds.simulation);
    this.answer = page.getByTestId(testIds.answer);
    this.headline = this.answer.getByRole('heading').first();
    this.sentence = this.answer.locator('p > b');
    this.times = this.answer.getByRole('group');
  }

  /** Starts a simulation with the button beside the verdict. */
  async begin(): Promise<void> {
    await this.#page.getByRole('button', namedBy('verdict:whatIf')).click();
    await this.strip.waitFor();
  }

  async leave(): Promise<void> {
    await this.strip.getByRole('button', { name: label('simulation:done') }).click();
    await expect(this.strip).toBeHidden();
  }

  /** Chooses an item of the menu beside the chips. */
  async press(item: KeyIn<'simulation:'>): Promise<void> {
    await this.strip.getByRole('button', namedBy('simulation:more')).click();
    await this.#page.getByRole('menuitem', namedBy(`simulation:${item}`)).click();
  }

  /** Clicks a chip, such as `zone-a`. */
  async ask(name: string, ...modifiers: readonly 'Shift'[]): Promise<void> {
    await this.strip
      .getByRole('button', { name, exact: true })
      .click({ modifiers: [...modifiers] });
  }

  /** Clicks a shape, which fails or restores it. */
  async fail(shape: Locator): Promise<void> {
    await shape.click({ position: corner });
  }

  /** Clicks a shape with the modifier key that selects it. */
  async select(shape: Locator): Promise<void> {
    await shape.click({ position: corner, modifiers: ['ControlOrMeta'] });
  }

  /** Chooses an item in the context menu of a shape. */
  async choose(shape: Locator, ...items: readonly LabelText[]): Promise<void> {
    await shape.click({ button: 'right', position: corner });
    for (const item of items) await this.#page.getByRole('menuitem', namedBy(item)).click();
  }

  /** Saves the current steps under a name. */
  async saveAs(name: string): Promise<void> {
    await this.press('save');
    const dialog = this.#page.getByRole('dialog', namedBy('simulation:save'));
    await dialog.getByRole('textbox', namedBy('simulation:name')).fill(name);
    await dialog.getByRole('button', namedBy('simulation:saveIt')).click();
    await expect(dialog).toBeHidden();
  }

  /** Opens the list of saved scenarios. */
  async openSaved(): Promise<Locator> {
    await this.press('open');
    const dialog = this.#page.getByRole('dialog', namedBy('simulation:open'));
    await dialog.waitFor();
    return dialog;
  }
}
