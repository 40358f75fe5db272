import type { Locator, Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { namedBy } from '../labels.ts';

/** The bar that shows what the design survives. */
export class VerdictDriver {
  readonly root: Locator;
  readonly sentence: Locator;
  readonly counts: Locator;

  constructor(page: Page) {
    this.root = page.getByTestId(testIds.verdict);
    this.sentence = this.root.getByTestId(testIds.verdictSentence);
    this.counts = page.locator('[data-action=show-problems]');
  }

  /** Chooses a repair or an answer from the menu of the line. */
  async choose(name: string | RegExp): Promise<void> {
    await this.root
      .and(this.root.page().locator('[aria-busy=false]'))
      .getByTestId(testIds.lineMenu)
      .click();
    await this.root.page().getByRole('menuitem', { name }).first().click();
  }

  /** The sentence, if it says that the design survives the loss of a host, a zone and so on. */
  survives(kind: 'host' | 'zone'): Locator {
    return this.sentence.filter({ hasText: new RegExp(`^Survives .*\\b${kind}s?\\b`) });
  }

  /** The sentence, if it says that this loss is fatal. */
  fails(name: string): Locator {
    return this.sentence.filter({ hasText: new RegExp(`^Fails if .*${name}`) });
  }
}

/** The list of problems below the canvas. */
export class ProblemsDriver {
  readonly list: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.list = page.getByRole('region', namedBy('problems:list'));
  }

  /** The problems of a rule. */
  of(rule: string): Locator {
    return this.list
      .getByRole('listitem')
      .filter({ has: this.#page.getByRole('button', { name: rule }) });
  }

  /** Clicks a problem of a rule, which shows its elements. */
  async show(rule: string): Promise<void> {
    await this.of(rule).first().getByRole('button', { name: rule }).click();
  }

  async expand(rule: string): Promise<void> {
    await this.of(rule).first().getByRole('button', namedBy('problems:more')).click();
  }

  /** The button that fixes the first problem of a rule. It is named by what it does. */
  fix(rule: string): Locator {
    return this.of(rule).first().locator('[data-apply]');
  }
}
