import type { Command } from '../design/commands/command.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import type { Cluster, Topology, Endpoint } from '../design/model/topology.ts';

const texts = localizedTexts({ step: 'Use {value} from {place}' });

/** One of the conflicting values of a setting, and the first file that has it. */
export interface Claim {
  readonly value: unknown;
  /** The value as a file writes it. */
  readonly text: string;
  /** File and line. */
  readonly place: string;
}

/**
 * A setting with conflicting values in the imported files. The user chooses which file is right.
 */
export interface Disagreement {
  /** A setting of the cluster, or the port of the load balancers. */
  readonly about: keyof Cluster | 'port';
  readonly question: Message;
  /** The conflicting values. The imported design uses the first. */
  readonly claims: readonly Claim[];
  /** The import notes about this conflict. */
  readonly notes: readonly Message[];
}

/** Whether the design still has the value that the import chose. */
export function isConflictUnresolved({ about, claims }: Disagreement, topology: Topology): boolean {
  if (about === 'port') return endpointsWithPort(topology).length > 0;
  return JSON.stringify(topology.cluster[about]) === JSON.stringify(claims[0]?.value);
}

/** Returns the edit that applies the value of `claim` to the design. */
export function resolveConflictCommand(
  { about }: Disagreement,
  claim: Claim,
  topology: Topology,
): Command {
  const { value, text, place } = claim;
  const commands: Command[] =
    about === 'port'
      ? [
          ...topology.components.flatMap(({ id, kind }): Command[] =>
            kind === 'load-balancer'
              ? [{ type: 'update-element', collection: 'components', id, patch: { port: value } }]
              : [],
          ),
          ...endpointsWithPort(topology).map(({ id }): Command => ({
            type: 'update-element',
            collection: 'endpoints',
            id,
            patch: { port: undefined },
          })),
        ]
      : [{ type: 'update-settings', part: 'cluster', patch: { [about]: value } }];
  return { type: 'batch', label: message(texts.step, { value: text, place }), commands };
}

/**
 * Returns the VIP and DNS endpoints with their own `port`. An import sets it only if it differs
 * from the load balancers' port.
 */
function endpointsWithPort({ endpoints }: Topology): readonly Endpoint[] {
  return endpoints.filter(
    ({ kind, port }) => (kind === 'vip' || kind === 'dns') && port !== undefined,
  );
}
