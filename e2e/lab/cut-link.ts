/** Cuts the link between two zones with the etcd leader in a chosen zone, and measures each zone. */
import { domainOfKind } from '../../src/design/graph/topology-index.ts';
import { agreesWithPrediction, type CaseResult, type PlaceResult } from './agreement.ts';
import { predictCutLink, type Case, type CutLink } from './cases.ts';
import { moveLeader, leaderOf } from './etcd-leader.ts';
import type { LabHost } from './host.ts';
import type { Lab } from './lab.ts';
import { sleep } from './run.ts';

/** Milliseconds until all health checks have reacted, of the measurement, and for the recovery. */
const [settling, measuring, healing] = [35_000, 25_000, 300_000];

const reconnecting = 20_000;

export async function runCutLink(lab: Lab, each: Case, link: CutLink): Promise<CaseResult> {
  const began = Date.now();
  const hostsIn = (zone: string): LabHost[] =>
    [...lab.hosts.values()].filter(
      ({ at }) => domainOfKind(lab.design.index, at.host, 'zone')?.id === zone,
    );
  const leader = hostsIn(link.leaderIn).find(({ at }) => at.etcd !== undefined)!;
  const [preferred] = lab.design.index.loadBalancers.toSorted((a, b) => b.priority - a.priority);
  if (preferred !== undefined) await lab.giveTo(preferred.id);
  await lab.settle(healing);
  await moveLeader(lab, leader);
  const predictions = predictCutLink(lab.design, each);
  const clients = [];
  for (const [at, zone] of [...predictions.keys()].entries())
    clients.push({ zone, observer: await lab.observe(zone, at + 1) });
  await sleep(2000);

  const from = Date.now();
  await lab.setLink(link.ends, 'down');
  await sleep(settling + measuring);
  const [holders, hasStayed] = [await lab.holders(), (await leaderOf(lab)) === leader];
  const places: PlaceResult[] = [];
  for (const { zone, observer } of clients) {
    const here = hostsIn(zone).flatMap(({ at }) => at.loadBalancer?.id ?? []);
    const prediction = predictions.get(zone)!;
    const observed = observer.seen(measuring, from) ?? 'unsteady';
    places.push({
      place: lab.design.index.domains.get(zone)?.name ?? zone,
      predicted: prediction.seen ?? 'either',
      observed,
      written: observer.writtenShare(measuring),
      predictedQuorum: prediction.quorum,
      observedQuorum: await lab.hasQuorum(hostsIn(zone)),
      holders: [...holders].map(([endpoint, all]) => ({
        endpoint,
        predicted: prediction.holders.filter((id) => here.includes(id)),
        observed: all.filter((id) => here.includes(id)),
      })),
      recovered: observer.lastFailure(from) / 1000,
      predictedRecovery: prediction.recovery,
      errors: observer.errors(from),
    });
  }

  for (const { observer } of clients) await lab.removeObserver(observer);
  await lab.setLink(link.ends, 'up');
  // The cluster is healthy before its members have connected to each other again.
  await sleep(reconnecting);
  const troubles = [
    ...(hasStayed ? [] : ['etcd elected another leader']),
    ...(await lab.settle(healing)),
  ];
  const seconds = Math.round((Date.now() - began) / 100) / 10;
  const { name, kind } = each;
  return { name, kind, places, agrees: places.every(agreesWithPrediction), troubles, seconds };
}
