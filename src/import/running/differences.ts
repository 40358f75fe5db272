import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { withLabel } from '../../report/blocks/inline.ts';
import type { HostProgram } from './programs.ts';
import { faultTexts } from '../../design/model/provenance/faults.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { installerOf } from '../../design/model/control-plane/installer.ts';
import { isRunningCluster } from '../../design/model/provenance/running-cluster.ts';
import type { Topology } from '../../design/model/topology.ts';
import { faultyElements } from '../../verdict/conditions/imported-faults.ts';

const texts = localizedTexts({
  onHost: '{program} on {host}',
  nodes: 'Nodes',
  members: 'etcd members',
  'kubeadm-config': 'ConfigMap kubeadm-config',
  differs: '{setting} is {running}. The design has {designed}.',
  lacks: '{setting} is missing. The design has {designed}.',
  more: '{setting} is {running}, but it is not in the design.',
});

/** One way in which a host, or a list of the cluster, differs from the design. */
export interface HostDifference {
  /** Absent for a list of the whole cluster. */
  readonly host?: string;
  readonly program: string;
  /** The setting that differs, as a key that is the same in all languages. */
  readonly setting: string;
  readonly designed?: string;
  readonly running?: string;
  readonly message: Message;
}

export function createDifference(
  host: string | undefined,
  { kind, name, key }: HostProgram,
  setting: string,
  said: Message,
): HostDifference {
  const program = kind === 'kubeadm' ? key : name;
  const isList = kind === 'nodes' || kind === 'members' || kind === 'kubeadm-config';
  const title = isList
    ? message(texts[kind])
    : message(texts.onHost, { program, host: host ?? '' });
  return { ...(host !== undefined && { host }), program, setting, message: withLabel(title, said) };
}

/**
 * The kinds of faults that are no difference, because the design has them. An import stores no
 * `lease-through-service` for a single master, nor where `lb/kube-vip-stays` reports it. A waiver of
 * that rule says that the manifest is corrected.
 */
export function expectedFaultKinds(design: Topology): Set<string> {
  const stored = faultyElements(indexTopology(design)).flatMap(({ faults }) => faults);
  const isShared = design.endpoints.some(
    (each) => each.kind === 'kube-vip' && each.members.length > 1,
  );
  const isReported =
    installerOf(design.cluster).outlivedByKubeVip === true &&
    isRunningCluster(design) &&
    !design.checks.waivers.some(({ rule }) => rule === 'lb/kube-vip-stays');
  return new Set([
    ...stored.map(({ kind }) => kind),
    ...(isReported || !isShared ? ['lease-through-service'] : []),
  ]);
}

/**
 * Compares one program, fact by fact.
 * @param known kinds of faults that the design has already
 */
export function diffProgramSettings(
  host: string | undefined,
  designed: HostProgram,
  running: HostProgram,
  known: ReadonlySet<string>,
): HostDifference[] {
  const keys = new Set([...designed.values.keys(), ...running.values.keys()]);
  // Skips the health check if its script was not read.
  if (isCheckUnknown(running)) keys.delete('check');
  // Skips the weight if it has no effect, because an import then need not store it.
  if (running.stopsKeepalived) keys.delete('checkWeight');
  // Skips the interface if the design names none, because install.sh then detects it on the host.
  if (!designed.values.has('interface')) keys.delete('interface');
  const values = [...keys].flatMap((key): HostDifference[] => {
    const [wanted, found] = [designed.values.get(key), running.values.get(key)];
    const either = wanted ?? found;
    if (either === undefined || wanted?.raw === found?.raw) return [];
    if (either.isOptional && (wanted === undefined || found === undefined)) return [];
    const text = found === undefined ? texts.lacks : wanted ? texts.differs : texts.more;
    const data = { designed: wanted?.shown ?? '', running: found?.shown ?? '' };
    return [
      {
        ...createDifference(host, running, key, message(text, { setting: either.label, ...data })),
        ...(wanted && { designed: wanted.raw }),
        ...(found && { running: found.raw }),
      },
    ];
  });
  const faults = running.faults.filter(
    ({ kind }) =>
      kind !== 'check-unknown' &&
      !known.has(kind) &&
      !designed.faults.some((each) => each.kind === kind),
  );
  return [
    ...values,
    ...faults.map(({ kind, place, about = '' }) =>
      createDifference(host, running, `fault ${kind}`, message(faultTexts[kind], { place, about })),
    ),
  ];
}

export function isCheckUnknown({ faults }: HostProgram): boolean {
  return faults.some(({ kind }) => kind === 'check-unknown');
}
