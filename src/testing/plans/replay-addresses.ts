import type { StepText } from '../../bundle/shell/step.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';

/**
 * Tracks the hosts' static IP addresses while a plan is replayed. Only manual tasks change them.
 */
export class OwnAddresses {
  readonly #present: Set<string>;

  constructor({ hosts }: Topology) {
    this.#present = new Set(hosts.flatMap(({ addresses }) => addresses));
  }

  has(address: string): boolean {
    return this.#present.has(address);
  }

  /**
   * Applies a manual task that adds or removes a host address. If it adds one, returns the old and
   * the new address.
   */
  applyManualTask({ text }: StepText): readonly [first: string, second: string] | undefined {
    const said = renderMessage(text, 'en');
    this.#present.delete(
      /^(?:Permanently r|R)emove (\S+) from the network settings/.exec(said)?.[1] ?? '',
    );
    const [, second, first] =
      /^Add (\S+) permanently to the network .* Keep (\S+) for now/.exec(said) ?? [];
    if (first === undefined || second === undefined) return undefined;
    this.#present.add(second);
    return [first, second];
  }
}
