import { freeName } from '../../../../design/model/ids.ts';
import type { ComponentKind } from '../../../../design/model/topology.ts';
import { references } from '../../support/references.ts';
import { ruleOnHost } from '../../support/rule-on.ts';

/**
 * Host names that already resolve to something else: the usual loopback names, and `kubernetes`,
 * which kube-vip writes into its pod's hosts file.
 */
const RESERVED = /^(?:localhost(?:\..*)?|ip6-(?:localhost|loopback)|kubernetes)$/i;

const prefixes: Readonly<Record<ComponentKind, string>> = {
  'load-balancer': 'lb',
  'control-plane': 'master',
  etcd: 'etcd',
  worker: 'worker',
};

const ONLY_DIGITS = /^\d+(?:\.\d+)*$/;

export const rule = ruleOnHost({
  id: 'naming/reserved',
  severity: 'warning',
  title: 'Reserved host name',
  says: {
    reserved:
      '“{name}” is a reserved name that already resolves to a different address on every host.',
    digits: '“{name}” contains only digits, so it is interpreted as a number or an IP address.',
  },
  why: 'A reserved or all-digit name resolves to the local host, or not at all, so certificates and peers point to the wrong host.',
  remedy: 'Choose another name, such as master-1.',
  field: 'name',
  references: [
    references.hostNames,
    'RFC 6761, section 6.3 (localhost)',
    'kube-vip static pod manifest, hostAliases',
  ],
  wrong: ({ name }) => {
    if (RESERVED.test(name)) return { data: { name } };
    return ONLY_DIGITS.test(name) && { says: 'digits', data: { name } };
  },
  fix: ({ id }, { index }) => {
    const kind = index.componentsOnHost.get(id)?.[0]?.kind;
    const name = freeName(
      kind === undefined ? 'host' : prefixes[kind],
      index.topology.hosts.map((each) => each.name),
    );
    return {
      suggestion: 'Rename the host to {name}',
      data: { name },
      patch: { name },
    };
  },
});
