import type { Command } from '../../design/commands/command.ts';
import type { Message } from '../../design/model/message.ts';
import type { ShownComparison } from './comparison.ts';
import type { Simulation } from './simulation.ts';

/** What the canvas shows. A new mode replaces the last one. */
export type Mode =
  | { readonly kind: 'edit' }
  /** Failures are being simulated. The design is read-only. */
  | { readonly kind: 'simulate'; readonly simulation: Simulation }
  /** Two states are being compared. The design is read-only. */
  | { readonly kind: 'compare'; readonly comparison: ShownComparison }
  /** Edits that the canvas shows until the user accepts them. */
  | {
      readonly kind: 'preview';
      readonly commands: readonly Command[];
      readonly verdict?: Message | undefined;
    }
  /** Failures that the canvas shows while the pointer is on them in the analysis. */
  | { readonly kind: 'glance'; readonly simulation: Simulation };

export const editing: Mode = { kind: 'edit' };

/** The part of the session state that has the mode. */
interface InMode {
  readonly mode: Mode;
}

/** Whether nothing can be edited, because the canvas shows a simulation or comparison. */
export function isReadOnly({ mode }: InMode): boolean {
  return mode.kind === 'simulate' || mode.kind === 'compare';
}

export function isSimulating({ mode }: InMode): boolean {
  return mode.kind === 'simulate';
}

/** The running simulation, or null. */
export function simulationIn({ mode }: InMode): Simulation | null {
  return mode.kind === 'simulate' ? mode.simulation : null;
}

/** The failures that the canvas shows, or null. */
export function shownSimulationIn({ mode }: InMode): Simulation | null {
  return mode.kind === 'simulate' || mode.kind === 'glance' ? mode.simulation : null;
}

/** The comparison on the canvas, or null. */
export function comparisonIn({ mode }: InMode): ShownComparison | null {
  return mode.kind === 'compare' ? mode.comparison : null;
}

/** The edits that the canvas previews, or null. */
export function previewIn({ mode }: InMode): readonly Command[] | null {
  return mode.kind === 'preview' ? mode.commands : null;
}
