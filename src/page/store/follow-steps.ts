import { evaluateScenario } from '../../verdict/analysis/evaluate.ts';
import type { ClusterState } from '../../verdict/analysis/verdict.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { nextStep, type NextStep } from './next-step.ts';
import { addedElementId } from './place-item.ts';
import type { PaletteItem } from './session-store.ts';
import { addAtBestLocation } from './suggest-locations.ts';

/** A design with the element that was added last, which the page then has selected. */
interface Drawn {
  readonly topology: Topology;
  readonly selected?: string | undefined;
}

/** Adds one palette entry after another, as a user does who clicks them. */
export function clickPalette(
  items: readonly PaletteItem[],
  start: Drawn = { topology: blankTopology() },
): Drawn {
  return items.reduce<Drawn>(({ topology, selected }, item) => {
    const selection = new Set(selected === undefined ? [] : [selected]);
    const after = edit(topology, addAtBestLocation(indexTopology(topology), item, selection));
    return { topology: after, selected: addedElementId(topology, after, item) };
  }, start);
}

function edit(topology: Topology, command: Command): Topology {
  const result = applyCommand(topology, command);
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  return result.topology;
}

/** More steps than any unfinished design needs. */
const mostSteps = 8;

/** Presses the button of the next step until there is none. */
export function followSteps(start: Drawn): {
  readonly steps: readonly NextStep['part'][];
  readonly intact: ClusterState;
} {
  const steps: NextStep['part'][] = [];
  let drawn = start;
  while (steps.length < mostSteps) {
    const index = indexTopology(drawn.topology);
    const [intact] = evaluateScenario(index, { failed: [] });
    if (intact === undefined) throw new Error('no state');
    const step = nextStep(index, intact);
    if (step === undefined) return { steps, intact };
    steps.push(step.part);
    drawn =
      step.command === undefined
        ? clickPalette([step.item], drawn)
        : { ...drawn, topology: edit(drawn.topology, step.command) };
  }
  throw new Error(`The steps do not end: ${steps.join(', ')}`);
}
