import { expect, type Locator, type Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { namedBy, startingWith, type KeyIn } from '../labels.ts';

type Side = 'before' | 'after';

/** The changes between two states, and the versions of a design. */
export class ChangesDriver {
  readonly root: Locator;
  /** The verdict before and after. */
  readonly line: Locator;
  /** The changes, or the steps of the plan. */
  readonly rows: Locator;
  readonly saving: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByTestId(testIds.changes);
    this.line = page.getByTestId(testIds.changesLine);
    this.rows = this.root.getByRole('tabpanel').getByRole('listitem');
    this.saving = page.getByRole('dialog', namedBy('changes:version.saveTitle'));
  }

  async open(): Promise<void> {
    await this.#page.keyboard.press('Shift+D');
    await this.#settled();
  }

  async close(): Promise<void> {
    await this.root.getByRole('button', namedBy('changes:leave')).click();
    await expect(this.root).toBeHidden();
  }

  async show(tab: KeyIn<'changes:tabs.'>): Promise<void> {
    await this.root.getByRole('tab', namedBy(`changes:tabs.${tab}`)).click();
    await this.#settled();
  }

  async #settled(): Promise<void> {
    await this.root.waitFor();
    await expect(this.root.locator('[aria-busy=true]')).toHaveCount(0);
  }

  state(side: Side): Locator {
    return this.root.getByRole('combobox', namedBy(`changes:${side}`));
  }

  async choose(side: Side, name: string | RegExp): Promise<void> {
    await this.#settled();
    await this.state(side).click();
    await this.#page.getByRole('option', { name }).first().click();
  }

  /** Decides the change that has these words. */
  async decide(decision: 'accept' | 'undo', words: string | RegExp): Promise<void> {
    const row = this.rows.filter({ hasText: words });
    await row.getByRole('button', namedBy(`changes:${decision}`)).click();
  }

  async decideAll(
    button: `${'acceptAll' | 'undoAll'}.${KeyIn<'changes:acceptAll.'>}`,
  ): Promise<void> {
    await this.#page.getByRole('button', namedBy(`changes:${button}`)).click();
    await expect(this.root).toBeHidden();
  }

  /** The cells of a row under “What it means”. */
  meaning(name: string | RegExp): Locator {
    const has = this.#page.getByRole('rowheader', { name });
    return this.root.getByRole('row').filter({ has }).getByRole('cell');
  }

  /** Saves a version by keyboard, under the suggested name or another one. */
  async saveVersion(name?: string, note?: string): Promise<void> {
    await this.#page.keyboard.press('Shift+S');
    const field = this.saving.getByRole('textbox', namedBy('changes:version.name'));
    await expect(field).not.toHaveValue('');
    if (name !== undefined) await field.fill(name);
    if (note !== undefined) {
      await this.saving
        .getByRole('textbox', { name: startingWith('changes:version.note') })
        .fill(note);
    }
    await field.press('Enter');
    await expect(this.saving).toBeHidden();
  }
}
