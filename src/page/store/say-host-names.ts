import { message, type Message } from '../../design/model/message.ts';
import { cardNameOf } from '../../design/graph/name-of.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import type { Topology } from '../../design/model/topology.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { componentKindNames } from '../../design/model/wording/kind-names.ts';

const onHost = { en: '{process} on {name}' };

/** The keys of the texts that name an edit or a failure, and do not say the component's role. */
const roleKeys = new Set(['label', 'moves', 'names']);

/** The rules about the names in config files, whose texts must quote the stored name. */
const storedNameRules = /^naming\/|^etcd\/initial-cluster$/;

/**
 * The design's index, and its components by the stored names that no other element has. Undefined
 * if each component already has the name on its card.
 */
const hiddenNamesIn = memoizeWeak((topology: Topology) => {
  const index = indexTopology(topology);
  const { hosts, failureDomains, endpoints, etcdClusters, components } = topology;
  if (components.every(({ id, name }) => cardNameOf(index, id) === name)) return undefined;
  const others = [
    hosts,
    failureDomains,
    endpoints,
    etcdClusters,
    [...devicesIn(topology).values()],
  ];
  const shown = new Set(others.flat().map(({ name }) => name));
  const byName = groupBy(components, ({ name }) => name);
  const hidden = components.filter(
    ({ name }) => !shown.has(name) && byName.get(name)?.length === 1,
  );
  return { index, hidden: new Map(hidden.map((each) => [each.name, each])) };
});

/** The properties by which a problem, a verdict or a command says which elements it is about. */
interface About {
  readonly rule?: unknown;
  readonly targets?: unknown;
  readonly ids?: unknown;
  readonly id?: unknown;
  readonly cause?: { readonly about?: unknown };
  readonly text?: unknown;
}

function idsIn({ targets, ids, id, cause }: About): unknown[] {
  return [targets, ids, id, cause?.about]
    .flat()
    .map((each) => (each as About | undefined)?.id ?? each);
}

/**
 * Returns `result` with the host's name for each component that one of its messages names: `cp-1` for
 * `etcd-1`, or `etcd member on cp-1` under one of `roleKeys`. Cards and Hosts show only hosts' names,
 * while the command line and config files keep the stored ones.
 */
export function sayHostNames<Result>(topology: Topology, result: Result): Result {
  const names = hiddenNamesIn(topology);
  if (names === undefined) return result;
  const { index, hidden } = names;
  const shownName = (name: string, about: readonly unknown[], role: boolean): string | Message => {
    // `listeners.ts` puts the name of a master into the name of its program.
    const master = /^kube-apiserver \((.+)\)$/.exec(name)?.[1];
    if (master !== undefined)
      return `kube-apiserver (${shownName(master, about, false) as string})`;
    // `about` comes first, because `etcd-2` can be both a host and a member on another host.
    const [named, another] = about.filter(
      (id) => index.elements.get(id as string)?.['name'] === name,
    );
    const isClear = named !== undefined && another === undefined;
    const component = isClear ? index.components.get(named as string) : hidden.get(name);
    const card = component === undefined ? name : cardNameOf(index, component.id);
    if (component === undefined || card === name) return name;
    return role && index.componentsOnHost.get(component.host)?.length !== 1
      ? message(onHost, { process: componentKindNames[component.kind], name: card })
      : card;
  };
  const visit = (
    value: unknown,
    about: readonly unknown[],
    role: boolean,
    isData: boolean,
  ): unknown => {
    if (typeof value === 'string') return isData ? shownName(value, about, role) : value;
    if (Array.isArray(value)) return value.map((each) => visit(each, about, role, isData));
    if (value instanceof Map)
      return new Map([...value].map(([key, each]) => [key, visit(each, about, role, isData)]));
    if (value?.constructor !== Object || 'en' in (value as object)) return value;
    const { rule, text } = value as About;
    if (typeof rule === 'string' && storedNameRules.test(rule)) return value;
    const own = isData
      ? []
      : idsIn(value as About).filter((id) => index.elements.has(id as string));
    const ids = own.length > 0 ? [...new Set(own)] : about;
    // `keepalived on lb-1` and `etcd member cp-1` already name the role.
    const saysRole = isData && ('process' in (value as object) || 'kind' in (value as object));
    const entries = Object.entries(value as object).map(([key, each]) => {
      if (key === 'commands') return [key, each];
      const needsRole = !saysRole && (role || (!isData && roleKeys.has(key)));
      return [key, visit(each, ids, needsRole, isData || (key === 'data' && text !== undefined))];
    });
    return Object.fromEntries(entries);
  };
  return visit(result, [], false, false) as Result;
}
