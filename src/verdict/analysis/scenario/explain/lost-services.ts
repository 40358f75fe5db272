/** The services that a failure takes down or cuts off, and what follows from that. */
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import { joinWithAnd } from '../../../../design/model/wording/join-list.ts';
import { lostServices, servicesOf } from '../../../../design/services/services.ts';
import { dnsServicesForApi } from '../../../conditions/api-name.ts';
import type { SideState } from '../../verdict.ts';
import type { LostService } from '../scenario-report.ts';
import { namesInSentence } from './names.ts';
import type { Situation } from './situation.ts';

const texts = localizedTexts({
  down: '{name} is down.',
  downWith: '{name} went down with {hosts}.',
  unreachable: '{name} on {hosts} cannot be reached from here.',
  downToo: '{names} {count|is|are} down too.',
  sentences: '{one} {next}',
  more: { en: '{count} more', as: 'services' },
});

const mostNames = 5;

/** The services that have failed themselves, or of which `side` cannot reach a running host. */
export function lostServicesOn(now: Situation, side: SideState): LostService[] {
  const { index, scenario } = now;
  const failed = new Set(scenario.failed);
  // A side without a running host has no point of view, so nothing is out of its reach.
  const hasView = now.sides.length > 1 && side.hosts.some((host) => now.hostUp(host));
  const lost = new Set(
    lostServices(
      index,
      (host) => now.hostUp(host) && (!hasView || now.sideReachesHost(side, host)),
    ),
  );
  return servicesOf(index).flatMap((service): LostService | [] => {
    const { id, kind, name, impact } = service;
    if (failed.has(id)) return { id, kind, name, impact, hosts: [], isRunning: false };
    if (!lost.has(service)) return [];
    const all = service.hosts.map((host) => host.id);
    const running = all.filter((host) => now.hostUp(host));
    const isRunning = running.length > 0;
    return { id, kind, name, impact, hosts: isRunning ? running : all, isRunning };
  });
}

/** Whether clients need DNS to find the API, and every DNS service of the design is among `lost`. */
export function isApiNameLost(index: TopologyIndex, lost: readonly LostService[]): boolean {
  const needed = dnsServicesForApi(index);
  return needed.length > 0 && needed.length === lost.filter(({ kind }) => kind === 'dns').length;
}

/** “Bastion is down with bastion-1. Administrators need another way to log in to the hosts.” */
export function describeLostService(index: TopologyIndex, service: LostService): Message {
  const { name, hosts, isRunning, impact: next } = service;
  const text = isRunning ? texts.unreachable : hosts.length > 0 ? texts.downWith : texts.down;
  const one = message(text, { name, hosts: namesInSentence(index, hosts) });
  return next === undefined ? one : message(texts.sentences, { one, next });
}

/** “Bastion and Harbor are down too.” Undefined if no service is down with its hosts. */
export function describeServicesDown(lost: readonly LostService[]): Message | undefined {
  const down = lost.filter(({ isRunning, hosts }) => !isRunning && hosts.length > 0);
  return down[0] && message(texts.downToo, lostServiceNames(down));
}

/** The values for `{names}` and `{count}` in a sentence about some services. */
export function lostServiceNames(services: readonly LostService[]): {
  names: Message;
  count: number;
} {
  const count = services.length;
  const shown = services
    .slice(0, count > mostNames ? mostNames - 1 : count)
    .map(({ name }) => name);
  const more = count > shown.length ? [message(texts.more, { count: count - shown.length })] : [];
  return { names: joinWithAnd([...shown, ...more]), count };
}
