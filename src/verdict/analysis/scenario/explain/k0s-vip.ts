/**
 * The built-in VIP of k0s. Its keepalived has no check, and a proxy on the holder forwards to all
 * masters. Source: k0sproject/k0s, pkg/component/controller/cplb.
 */
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { k0sVipTimers } from '../../../../design/model/default-timers.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import { k0sProxyChecksSince } from '../../../../design/model/releases/installers.ts';
import { isOlder } from '../../../../design/model/releases/release.ts';
import type { SideState } from '../../verdict.ts';
import { nameMessage } from './names.ts';
import type { Situation } from './situation.ts';

const texts = localizedTexts({
  stays:
    '{holder} keeps {endpoint} for as long as it stays up, because all masters have the same priority.',
  unchecked:
    '{holder} still holds {endpoint}, because k0s’s keepalived does not check whether the API server is working.',
  forwards: 'The k0s proxy on {holder} forwards requests to the healthy masters.',
  stale:
    'Before k0s {release}, the proxy on {holder} gets its backends only from the local API server. Until that API server recovers, some new connections fail.',
});

const checksMasters = ({ topology }: TopologyIndex): boolean =>
  !isOlder(topology.cluster.kubernetesVersion, k0sProxyChecksSince);

/**
 * The seconds until the holder's proxy drops the masters `lost`. Its check has no timeout, so only
 * a host that still answers fails it in a known time.
 */
export function k0sProxyNotice(
  now: Situation,
  side: SideState,
  lost: readonly string[],
): number | 'unknown' {
  const answers = (id: string): boolean => now.isRunning(id) && now.sideReaches(side, id);
  return checksMasters(now.index) && lost.every(answers) ? k0sVipTimers.checkInterval : 'unknown';
}

/** Explains each VIP of k0s whose holder has no working API server, or is not the first master. */
export function describeKeptK0sVips(now: Situation, side: SideState): Message[] {
  const { index } = now;
  return side.vipHolders.flatMap(({ endpoint, holder: fresh }) => {
    const holder = now.holderOf(side, endpoint);
    if (holder === null || !now.isK0sVip(endpoint)) return [];
    const data = {
      holder: nameMessage(index, holder),
      endpoint: nameMessage(index, endpoint),
      release: k0sProxyChecksSince,
    };
    if (now.isUsable(holder)) return holder === fresh ? [] : message(texts.stays, data);
    const proxy = checksMasters(index) ? texts.forwards : texts.stale;
    const said = side.api === 'unavailable' ? [texts.unchecked] : [texts.unchecked, proxy];
    return said.map((text) => message(text, data));
  });
}
