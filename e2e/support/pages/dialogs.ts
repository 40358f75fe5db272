import { expect, type Locator, type Page } from '@playwright/test';
import type { ComponentKind } from '../../../src/design/model/topology.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { label, namedBy, partOfLabel } from '../labels.ts';

/** The list of templates. */
export class TemplatesDriver {
  readonly root: Locator;
  readonly cards: Locator;

  constructor(page: Page) {
    this.root = page.getByRole('dialog', namedBy('starters:title'));
    this.cards = this.root.getByRole('listitem').filter({ has: page.getByRole('heading') });
  }

  /** The card of a template, by its id. */
  card(id: string): Locator {
    return this.root.getByTestId(testIds.template(id));
  }

  async choose(id: string): Promise<void> {
    await this.card(id).getByRole('button').click();
    await expect(this.root).toBeHidden();
  }
}

/** A design in an opened file, summed up: `2 load balancers, 3 masters`. */
export function componentSummary(counts: Partial<Record<ComponentKind, number>>): string {
  return Object.entries(counts)
    .map(([kind, count]) => label(`import:count.${kind as ComponentKind}`, { count }))
    .join(label('import:separator'));
}

/** The panel that says how files were read. */
export class ImportDriver {
  readonly root: Locator;
  /** The choice between the designs of the files. */
  readonly designs: Locator;
  readonly notes: Locator;
  /** Component counts of the chosen design; see {@link componentSummary}. */
  readonly summary: Locator;

  constructor(page: Page) {
    this.root = page.getByTestId(testIds.imported);
    this.designs = this.root.getByRole('combobox', { name: partOfLabel('import:list') });
    this.summary = this.root.getByRole('status');
    this.notes = this.root
      .locator('section')
      .filter({ has: page.getByRole('heading', namedBy('import:assumptions')) })
      .getByRole('listitem');
  }

  /** The control that corrects how a shape was interpreted, by the name of the shape. */
  readAs(name: string): Locator {
    return this.root.getByRole('combobox', namedBy('import:readAsOf', { name }));
  }

  async expectDesigns(count: number): Promise<void> {
    await expect(this.designs).toHaveAccessibleName(partOfLabel('import:list', { count }));
  }

  async choose(position: number): Promise<void> {
    await this.designs.click();
    await this.root.page().getByRole('listbox').getByRole('option').nth(position).click();
  }
}

/** All rules, and the page of one. */
export class RulesDriver {
  readonly root: Locator;
  readonly search: Locator;
  /** The rules to choose from. */
  readonly rules: Locator;
  /** The page of the rule that is chosen. */
  readonly page: Locator;
  readonly pictures: Locator;

  constructor(page: Page) {
    this.root = page.getByRole('dialog', namedBy('rules:title'));
    this.search = this.root.getByRole('searchbox');
    this.rules = this.root.getByRole('navigation').getByRole('button');
    this.page = this.root.getByRole('article');
    this.pictures = this.page.getByRole('region', namedBy('rules:region')).getByRole('img');
  }

  rule(id: string): Locator {
    return this.rules.filter({ hasText: id });
  }

  title(text: string): Locator {
    return this.page.getByRole('heading', { name: text, level: 3 });
  }
}
