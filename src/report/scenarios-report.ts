import { durationText } from '../verdict/analysis/duration-text.ts';
import { explainSteps } from '../verdict/analysis/scenario/explain-scenario.ts';
import { stepClause } from '../verdict/analysis/scenario/explain/step-clause.ts';
import { nameOf } from '../verdict/analysis/scenario/explain/names.ts';
import type { AddressMove, SideReport } from '../verdict/analysis/scenario/scenario-report.ts';
import {
  markdownDocument,
  markdownHeading,
  markdownList,
  markdownText,
} from '../format/markdown.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import {
  inLanguage,
  localizedTexts,
  renderMessage,
  type Language,
  type Localized,
  type Message,
  type MessageData,
} from '../design/model/message.ts';
import type { SavedScenario, ScenarioStep } from '../design/model/topology.ts';

/** Maximum number of steps on the page, because every step must be simulated. */
const mostSteps = 500;

const texts = localizedTexts({
  title: 'Scenarios',
  model:
    'What happens step by step, and how long it takes with the timeouts in this bundle’s configs. This is a model, not a guarantee.',
  noSteps: 'No steps.',
  more: '{count} more {count|step is|steps are} not shown.',
  step: '{number}. {what}',
  moves: '{endpoint}: from {from} to {to} in {time}. {why}.',
  taken: '{endpoint}: {to} takes over in {time}. {why}.',
  lost: '{endpoint}: no host holds it. {why}.',
  interrupted: '{time}: {what}.',
});

/** Explains the saved scenarios step by step as Markdown. Undefined without scenarios. */
export function scenariosReport(index: TopologyIndex, language: Language): string | undefined {
  const parts = scenarioParts(index, language, 'document');
  return parts.length === 0 ? undefined : markdownDocument(parts);
}

/** Heading levels of the title, a scenario and a step, on a separate page or as a part of one. */
const levels = { document: [1, 2, 3], part: [2, 3, 4] } as const;

/** Explains the saved scenarios as Markdown blocks. Empty without scenarios. */
export function scenarioParts(
  index: TopologyIndex,
  language: Language,
  place: keyof typeof levels,
): string[] {
  const { scenarios } = index.topology;
  if (scenarios.length === 0) return [];
  const teller = new Teller(index, language, levels[place]);
  return [
    markdownHeading(levels[place][0], inLanguage(texts.title, language)),
    markdownText(inLanguage(texts.model, language)),
    ...scenarios.flatMap((scenario) => teller.scenario(scenario)),
  ];
}

class Teller {
  readonly #index: TopologyIndex;
  readonly #language: Language;
  readonly #levels: (typeof levels)[keyof typeof levels];
  #left = mostSteps;

  constructor(
    index: TopologyIndex,
    language: Language,
    headings: (typeof levels)[keyof typeof levels],
  ) {
    this.#index = index;
    this.#language = language;
    this.#levels = headings;
  }

  scenario({ id, name, steps }: SavedScenario): string[] {
    const told = steps.slice(0, this.#left);
    this.#left -= told.length;
    const more = steps.length - told.length;
    return [
      markdownHeading(this.#levels[1], name || id),
      ...(steps.length === 0 ? [markdownText(this.#say(texts.noSteps))] : []),
      ...this.#steps(told),
      ...(more === 0 ? [] : [markdownText(this.#say(texts.more, { count: more }))]),
    ];
  }

  #steps(steps: readonly ScenarioStep[]): string[] {
    const reports = [...explainSteps(this.#index, steps)];
    return steps.flatMap((step, at) => {
      const what = this.#render(stepClause(this.#index, step));
      return [
        markdownHeading(this.#levels[2], this.#say(texts.step, { number: at + 1, what })),
        ...(reports[at]?.sides ?? []).flatMap((side) => this.#side(side)),
      ];
    });
  }

  #side({ sentence, moves, interruptions, consequences }: SideReport): string[] {
    const items = [
      ...moves.map((move) => this.#move(move)),
      ...interruptions.map(({ what, takes }) =>
        this.#say(texts.interrupted, {
          time: durationText(takes),
          what,
        }),
      ),
      ...consequences.map((each) => this.#render(each)),
    ];
    const list = items.length === 0 ? [] : [markdownList(items.map(markdownText))];
    return [markdownText(this.#render(sentence)), ...list];
  }

  #move({ endpoint, from, to, takes, why }: AddressMove): string {
    const name = (id: string): string => this.#render(nameOf(this.#index, id));
    const said = { endpoint: name(endpoint), why: this.#render(why) };
    if (to === null || takes === null) return this.#say(texts.lost, said);
    const time = durationText(takes);
    return from === null
      ? this.#say(texts.taken, { ...said, to: name(to), time })
      : this.#say(texts.moves, { ...said, from: name(from), to: name(to), time });
  }

  #say(text: Localized, data?: MessageData): string {
    return renderMessage(data === undefined ? { text } : { text, data }, this.#language);
  }

  #render(message: Message): string {
    return renderMessage(message, this.#language);
  }
}
