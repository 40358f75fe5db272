import * as fc from 'fast-check';
import type { Command, LabelledEdit } from '../../../design/commands/command.ts';
import { commandLabel } from '../../../design/commands/labels/describe-command.ts';
import { nextSketchStep } from '../../../design/commands/layers/sketch-steps.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { assessDesign } from '../../platform/jobs/assess.ts';
import { addPaletteItem, markHostsAutoPlaced } from '../../platform/react/addition.ts';
import { topologyIndex } from '../../platform/react/workspace.tsx';
import type { Assessment, ExplainedDiagnostic } from '../../store/assessment.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { verdictLineButtons, type LineButtons } from '../../store/verdict-line-buttons.ts';
import { paletteKind, paletteItems, type DropPlace } from '../../store/place-item.ts';
import { createSessionStore, type PaletteItem } from '../../store/session-store.ts';
import { isUnfinished } from '../../../design/graph/sketch.ts';
import { loadBalancingChoices } from '../../../advice/front-choices.ts';
import { recommendedLoadBalancing } from '../../../advice/recommended-load-balancing.ts';

/** A palette entry, and which of the design's hosts and locations it is dropped on. */
export interface PaletteDrop {
  readonly item: PaletteItem;
  /** Index of the drop target among locations and hosts. Undefined for empty canvas. */
  readonly on?: number | undefined;
}

/** `clickUntilDone` fails after this many clicks, which is more than any design needs. */
const mostClicks = 12;

/** Gives each design its own id, because `autoPlacedPredicate` remembers placements by that id. */
let designCount = 0;

/**
 * A simulated user who drops palette items and clicks the buttons of the verdict line. It uses the
 * page's real stores and logic.
 */
export class LineUser {
  /** A log of the user's actions, for the message of a failed test. */
  readonly story: string[] = [];
  readonly #stores;
  #assessment: Assessment | undefined;

  constructor(start: Topology = blankTopology()) {
    this.#stores = {
      document: createDocumentStore(`design-${(designCount += 1)}`, start),
      session: createSessionStore(),
    };
  }

  get index(): TopologyIndex {
    return topologyIndex(this.#stores.document.getState().topology);
  }

  get assessment(): Assessment {
    const { topology, revision } = this.#stores.document.getState();
    if (this.#assessment?.revision === revision) return this.#assessment;
    const job = assessDesign({ topology, revision });
    for (let step = job.next(); ; step = job.next()) {
      if (step.done === true) return (this.#assessment = step.value);
    }
  }

  get sentence(): string {
    return renderMessage(this.assessment.statement.sentence, 'en');
  }

  get errors(): readonly ExplainedDiagnostic[] {
    return this.assessment.diagnostics.filter(({ severity }) => severity === 'error');
  }

  dropFromPalette(drops: readonly PaletteDrop[]): this {
    for (const { item, on } of drops) {
      const { failureDomains, hosts } = this.index.topology;
      const places: DropPlace[] = [
        ...failureDomains.map(({ id }) => ({ failureDomain: id })),
        ...hosts.map(({ id, failureDomain }) => ({ host: id, failureDomain })),
      ];
      const place = (on === undefined ? undefined : places[on % places.length]) ?? {};
      this.story.push(`drop ${paletteKind(item)} ${place.host ?? place.failureDomain ?? ''}`);
      addPaletteItem(this.#stores, item, place);
    }
    return this;
  }

  /** Logs and dispatches `command`. False if it is missing or refused. */
  edit(command: Command | undefined, how = 'edit'): boolean {
    if (command === undefined) return false;
    const label = renderMessage(commandLabel(this.index.topology, command), 'en');
    this.story.push(`${how}: ${label}`);
    return this.#stores.document.getState().dispatch(command).ok;
  }

  /**
   * The buttons of the verdict line. For an unfinished design, the choices of `nextSketchStep` are
   * returned as `answers`.
   */
  get buttons(): LineButtons {
    if (!isUnfinished(this.index)) return verdictLineButtons(this.assessment);
    const answers = nextSketchStep(this.index)?.choices.map(({ label, command }) => ({
      kind: 'suggestion' as const,
      label,
      commands: [command],
    }));
    return answers === undefined ? { are: 'front' } : { are: 'answers', answers };
  }

  /** Applies the edit of a button. */
  click({ label, commands }: LabelledEdit): void {
    const { topology } = this.index;
    if (!this.edit({ type: 'batch', label, commands }, 'click'))
      this.fail('The button does nothing');
    markHostsAutoPlaced(this.#stores, topology);
  }

  /** The edits among which the user can choose now, the usual one first. */
  get edits(): readonly LabelledEdit[] {
    const { buttons } = this;
    if (buttons.are === 'front') {
      const usual = recommendedLoadBalancing(this.index);
      const kinds = usual === undefined ? [] : [usual];
      return loadBalancingChoices(this.index, kinds).filter((each) => each.isRecommended);
    }
    const { acceptance, otherRepairs: [other] = [] } = this.assessment;
    if (buttons.are === 'problems' && acceptance && !other) return [acceptance];
    return buttons.are === 'remedy'
      ? [buttons.remedy]
      : buttons.are === 'answers'
        ? buttons.answers
        : [];
  }

  /**
   * Clicks the first button of the verdict line until it offers no more edits. Returns the
   * remaining buttons.
   */
  clickUntilDone(): LineButtons {
    for (let clicks = 0; clicks < mostClicks; clicks += 1) {
      const {
        buttons,
        edits: [first],
      } = this;
      if (first === undefined) return buttons;
      // Answering a question may reveal errors. A remedy must add none, except those that ask how
      // clients reach the API (`asksFront`). It may uncover the next cause of a red verdict.
      const count = (): number =>
        this.errors.filter(({ asksFront, isRisk }) => !asksFront && !isRisk).length;
      const errors = buttons.are === 'remedy' ? count() : Infinity;
      this.click(first);
      if (errors !== Infinity && count() > errors) this.fail('The click added errors');
    }
    return this.fail('The buttons do not end');
  }

  /** Calls `clickUntilDone` and fails unless the verdict ends green. Returns the verdict's sentence. */
  reachGreen(): string {
    this.clickUntilDone();
    if (this.assessment.statement.colour !== 'green') this.fail('The line has no change left');
    return this.sentence;
  }

  fail(why: string): never {
    const errors = this.errors.map(
      ({ rule, texts }) => `${rule}: ${renderMessage(texts.message, 'en')}`,
    );
    throw new Error([`${why}: ${this.sentence}`, ...errors, ...this.story].join('\n'));
  }
}

/** A random drop, weighted towards components and zones, which users draw most. */
export const arbitraryDrop: fc.Arbitrary<PaletteDrop> = fc.record({
  item: fc.oneof(
    {
      weight: 3,
      arbitrary: fc.constantFrom(...paletteItems.filter(({ make }) => make === 'component')),
    },
    { weight: 1, arbitrary: fc.constant<PaletteItem>({ make: 'failure-domain', kind: 'zone' }) },
    { weight: 1, arbitrary: fc.constantFrom(...paletteItems) },
  ),
  on: fc.option(fc.nat(30), { nil: undefined, freq: 2 }),
});
