import { nonEtcdDatastoreMessage, missingLayer } from '../../graph/sketch.ts';
import { domainChain, type TopologyIndex } from '../../graph/topology-index.ts';
import { installerOf } from '../../model/control-plane/installer.ts';
import { localizedTexts, message, type Message, type Localized } from '../../model/message.ts';
import type { EtcdCluster, Host } from '../../model/topology.ts';
import { sqlDatastore } from '../../model/provenance/unknown-facts.ts';
import type { Command } from '../command.ts';
import { DesignDraft } from '../draft.ts';
import { datastoreTexts, replaceEtcdBySql } from './datastore.ts';
import { addComponentToHost, growMastersTo, growLayer } from './grow.ts';
import { giveMastersEtcd } from './missing-parts.ts';

const texts = localizedTexts({
  masters: 'Next: masters',
  threeMasters: 'Add three masters',
  useHosts: 'Use {names} as {count|master|masters}',
  etcd: 'Next: where does etcd run?',
  stacked: 'On the masters',
  stackedStep: 'Add etcd on the masters',
  external: 'On its own hosts',
  externalStep: 'Add three etcd hosts',
});

/**
 * The next step for an unfinished design that lacks masters or etcd. The first choice is the usual
 * one.
 */
export interface SketchStep {
  readonly sentence: Message;
  readonly choices: readonly { readonly label: Message; readonly command: Command }[];
}

/** Returns the choices for adding the missing masters or etcd. Undefined if neither is missing. */
export function nextSketchStep(index: TopologyIndex): SketchStep | undefined {
  const buildChoice = (label: Localized, step: Localized, build: (draft: DesignDraft) => void) => {
    const draft = new DesignDraft(index);
    build(draft);
    const command = draft.toBatch(message(step));
    return command === undefined ? [] : [{ label: message(label), command }];
  };
  const sentence = nonEtcdDatastoreMessage(index);
  const { checks, cluster } = index.topology;
  if (sentence !== undefined) {
    // Only the user's own answer can be taken back. Another datastore comes from imported files.
    const { toEtcd } = datastoreTexts;
    const isAnswer = checks.datastore === sqlDatastore;
    return { sentence, choices: isAnswer ? buildChoice(toEtcd, toEtcd, giveMastersEtcd) : [] };
  }
  switch (missingLayer(index)) {
    case undefined:
      return undefined;
    case 'masters':
      return {
        sentence: message(texts.masters),
        choices: [
          ...freeHostMasterChoices(index),
          ...buildChoice(texts.threeMasters, texts.threeMasters, (draft) =>
            growMastersTo(draft, 3),
          ),
        ],
      };
    case 'etcd':
      return {
        sentence: message(texts.etcd),
        choices: [
          ...buildChoice(texts.stacked, texts.stackedStep, (draft) => {
            setEtcdPlacement(draft, 'stacked');
            giveMastersEtcd(draft);
          }),
          ...buildChoice(texts.external, texts.externalStep, (draft) => {
            setEtcdPlacement(draft, 'external');
            for (let left = 3; left > 0; left -= 1) growLayer(draft, 'etcd');
            giveMastersEtcd(draft);
          }),
          ...(installerOf(cluster).canUseSql === true
            ? buildChoice(datastoreTexts.answer, datastoreTexts.toSql, replaceEtcdBySql)
            : []),
        ],
      };
  }
}

/** Makes masters of up to three hosts without a role, as far apart as possible. */
function freeHostMasterChoices(index: TopologyIndex): SketchStep['choices'] {
  const free = index.topology.hosts.filter(({ id }) => !index.componentsOnHost.get(id)?.length);
  const chosen: Host[] = [];
  const domainsOfHost = (host: Host) => domainChain(index, host.failureDomain);
  const countSharedDomains = (host: Host): number =>
    chosen.flatMap(domainsOfHost).filter((place) => domainsOfHost(host).includes(place)).length;
  while (chosen.length < Math.min(3, free.length)) {
    const left = free.filter((host) => !chosen.includes(host));
    chosen.push(
      left.reduce((best, host) =>
        countSharedDomains(host) < countSharedDomains(best) ? host : best,
      ),
    );
  }
  const draft = new DesignDraft(index);
  for (const { id } of chosen) addComponentToHost(draft, id, 'control-plane');
  const names = chosen.map(({ name }) => name.replace(/\.\D.*/, ''));
  const label = message(texts.useHosts, { names, count: names.length });
  const command = draft.toBatch(label);
  return command === undefined ? [] : [{ label, command }];
}

/**
 * Sets `placement` on existing etcd clusters. A cluster whose members were deleted is reused for
 * the new ones, with its settings.
 */
function setEtcdPlacement(draft: DesignDraft, placement: EtcdCluster['placement']): void {
  for (const { id } of draft.index.topology.etcdClusters)
    draft.patch('etcdClusters', id, { placement });
}
