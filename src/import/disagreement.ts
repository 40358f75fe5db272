import type { Command } from '../design/commands/command.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import type { Cluster, Topology } from '../design/model/topology.ts';

const texts = localizedTexts({ step: 'Use {value} from {place}' });

/** One value, and the first file that has it. */
export interface Claim {
  readonly value: unknown;
  /** The value as a file writes it. */
  readonly text: string;
  /** File and line. */
  readonly place: string;
}

/** A value that the files give differently. The user says which file is right. */
export interface Disagreement {
  /** A setting of the cluster, or the port of the load balancers. */
  readonly about: keyof Cluster | 'port';
  readonly question: Message;
  /** The design has the first one. */
  readonly claims: readonly Claim[];
  /** The notes of the import that say the same. */
  readonly notes: readonly Message[];
}

/** Whether the design still has the value that the import chose. */
export function isUndecided({ about, claims }: Disagreement, topology: Topology): boolean {
  if (about === 'port') return onOtherPort(topology).length > 0;
  return JSON.stringify(topology.cluster[about]) === JSON.stringify(claims[0]?.value);
}

/** Returns the edit that makes the design follow one file. */
export function followFile({ about }: Disagreement, claim: Claim, topology: Topology): Command {
  const { value, text, place } = claim;
  const commands: Command[] =
    about === 'port'
      ? onOtherPort(topology).map(({ id, faults = [] }) => {
          const others = faults.filter(({ kind }) => kind !== 'other-port');
          const patch = { port: value, faults: others.length > 0 ? others : undefined };
          return { type: 'update-element', collection: 'components', id, patch };
        })
      : [{ type: 'update-settings', part: 'cluster', patch: { [about]: value } }];
  return { type: 'batch', label: message(texts.step, { value: text, place }), commands };
}

function onOtherPort({ components }: Topology) {
  return components
    .filter((each) => each.kind === 'load-balancer')
    .filter(({ faults = [] }) => faults.some(({ kind }) => kind === 'other-port'));
}
