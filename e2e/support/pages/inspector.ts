import type { Locator, Page } from '@playwright/test';
import {
  translateLabel,
  propertyOf,
  type properties,
  type PropertyOwner,
} from '../../../src/design/model/properties/registry.ts';
import { languages, verbatim } from '../../../src/design/model/message.ts';
import { namedBy, partOfLabel, type KeyIn, type LabelText } from '../labels.ts';

/** A property, such as `load-balancer.port`. */
type PropertyPath = {
  [Owner in PropertyOwner]: `${Owner}.${keyof (typeof properties)[Owner]['rows'] & string}`;
}[PropertyOwner];
type Label = PropertyPath | KeyIn<'inspector:'>;

function textOf(label: Label): LabelText {
  const [owner = '', name = ''] = label.split('.');
  const property = propertyOf(owner, name);
  return property === undefined
    ? `inspector:${label as KeyIn<'inspector:'>}`
    : verbatim([property.short ?? property.label]);
}

/** The properties of the selected elements. */
export class InspectorDriver {
  readonly root: Locator;
  readonly title: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.locator('[data-panel=inspector], [data-panel=settings]');
    this.title = this.root.getByRole('heading', { level: 2 });
  }

  text(label: Label): Locator {
    return this.root.getByRole('textbox', namedBy(textOf(label)));
  }

  number(label: Label): Locator {
    return this.root.getByRole('spinbutton', namedBy(textOf(label)));
  }

  choice(label: Label): Locator {
    // Its label depends on the kinds of locations in the design.
    if (label === 'host.failureDomain') {
      return this.root.locator(`[data-property="${label}"]`).getByRole('combobox');
    }
    return this.root.getByRole('combobox', namedBy(textOf(label)));
  }

  toggle(label: Label): Locator {
    return this.root.getByRole('switch', namedBy(textOf(label)));
  }

  /** Opens “How do clients reach the API?” */
  async changeFront(): Promise<void> {
    await this.root.getByRole('button', namedBy('inspector:changeFront')).click();
  }

  /** The checkbox for a link to another element. */
  checkbox(name: string): Locator {
    return this.root.getByRole('checkbox', { name });
  }

  /** The title of a section, which opens and closes it. */
  section(title: KeyIn<'inspector:sections.'>): Locator {
    return this.root
      .getByRole('heading', { level: 3 })
      .getByRole('button', { name: partOfLabel(`inspector:sections.${title}`) });
  }

  /** Opens a section, if a problem has not opened it. */
  async open(title: KeyIn<'inspector:sections.'>): Promise<void> {
    const section = this.section(title);
    if ((await section.getAttribute('aria-expanded')) === 'false') await section.click();
  }

  /** Replaces the text of a field and leaves it, which commits the text. `fill` alone edits nothing. */
  async enter(field: Locator, value: string): Promise<void> {
    await field.fill(value);
    await field.blur();
  }

  /** Chooses an option by its value or, if it is an element, by its name. */
  async choose(label: Label, option: { value: string } | { name: string }): Promise<void> {
    await this.choice(label).click();
    const [owner = '', name = ''] = label.split('.');
    const choice =
      'value' in option ? propertyOf(owner, name)?.choices?.[option.value]?.label : option.name;
    const names = languages.map((language) => translateLabel(choice ?? '', language));
    // “Stacked” comes before “Stacked with a witness”, which begins alike.
    const options = this.#page.getByRole('option', { name: new RegExp(`^(${names.join('|')})`) });
    await options.first().click();
  }
}
