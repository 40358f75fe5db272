import { nameOf } from '../graph/name-of.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import type { OpenValue } from './open-values.ts';

const settings: Readonly<Record<OpenValue['what'], string>> = {
  name: 'name=NAME',
  address: 'address=ADDRESS',
  interface: 'interface=NAME',
  'node-label': 'nodeLabel=LABEL',
  'api-name': 'endpoint=NAME',
  endpoint: 'endpoint=NAME',
  backup: 'backupTarget=TARGET',
  installer: 'installer=INSTALLER',
  'kubernetes-version': 'kubernetesVersion=VERSION',
  'etcd-version': 'version=VERSION',
  'pod-network': 'podSubnets=CIDR',
  'service-network': 'serviceSubnets=CIDR',
};

/** Whether a value is one of the words in capitals that the user should have replaced. */
export const isStandIn = (value: unknown): boolean =>
  Object.values(settings).some((setting) => setting.split('=')[1] === value);

/** The argument of `quorate edit --set` that fills in a value, such as `lb-1.interface=NAME`. */
export function settingFor(index: TopologyIndex, { what, element }: OpenValue): string {
  if (element === undefined) return `cluster.${settings[what]}`;
  const name = nameOf(index, element);
  const others = [...index.hosts.values(), ...index.domains.values()];
  // `--set` takes a name only if it is plain and unique. It always takes an id.
  const isPlain =
    /^[\p{L}\d-]+$/u.test(name) &&
    !others.some((each) => each.name === name && each.id !== element);
  const isList = what === 'address' && index.hosts.has(element);
  return `${isPlain ? name : element}.${isList ? 'addresses=ADDRESS' : settings[what]}`;
}
