import type { ProgramOption } from '../topology.ts';
import type { Release } from './release.ts';

/** etcd versions with different names for experimental flags. From `3.6` on, the prefix is gone. */
export type EtcdDialect = '3.4' | '3.5' | '3.6';

/** Returns which flag names an etcd version supports. Undefined if it is not etcd 3. */
export function etcdDialect(version: string): EtcdDialect | undefined {
  const match = /^v?3\.(\d{1,3})(?:\.\d{1,3})?$/.exec(version.trim());
  if (match === null) return undefined;
  const minor = Number(match[1]);
  if (minor < 4) return undefined;
  return minor === 4 ? '3.4' : minor === 5 ? '3.5' : '3.6';
}

/** Flags that etcd 3.6 removed (etcd, "Upgrade etcd from v3.5 to v3.6", flags removed). */
const removedIn36 = new Set([
  'enable-v2',
  'experimental-enable-v2v3',
  'proxy',
  'proxy-failure-wait',
  'proxy-refresh-interval',
  'proxy-dial-timeout',
  'proxy-write-timeout',
  'proxy-read-timeout',
]);

/** Non-experimental flags that etcd 3.7 removed (etcd, server/embed/config.go of 3.6 and 3.7). */
const removedIn37 = new Set(['discovery', 'discovery-proxy']);

const EXPERIMENTAL = 'experimental-';

/**
 * Feature gates of etcd 3.6 that replace experimental flags (etcd's upgrade guide for 3.6,
 * "Equivalent flags of v3.5 feature gates"). All others only lost the prefix.
 */
const featureGates: Readonly<Record<string, string>> = {
  'experimental-compact-hash-check-enabled': 'CompactHashCheck',
  'experimental-initial-corrupt-check': 'InitialCorruptCheck',
  'experimental-enable-lease-checkpoint': 'LeaseCheckpoint',
  'experimental-enable-lease-checkpoint-persist': 'LeaseCheckpointPersist',
  'experimental-stop-grpc-service-on-defrag': 'StopGRPCServiceOnDefrag',
  'experimental-txn-mode-write-with-shared-buffer': 'TxnModeWriteWithSharedBuffer',
};

/**
 * Experimental flags that etcd 3.6 also accepts without the prefix (etcd's upgrade guide for 3.6,
 * flags deprecated).
 */
const renamed = new Set(
  [
    'bootstrap-defrag-threshold-megabytes',
    'compaction-batch-limit',
    'compact-hash-check-time',
    'compaction-sleep-interval',
    'corrupt-check-time',
    'enable-distributed-tracing',
    'distributed-tracing-address',
    'distributed-tracing-instance-id',
    'distributed-tracing-sampling-rate',
    'distributed-tracing-service-name',
    'downgrade-check-time',
    'max-learners',
    'memory-mlock',
    'peer-skip-client-san-verification',
    'snapshot-catchup-entries',
    'warning-apply-duration',
    'warning-unary-request-duration',
    'watch-progress-notify-interval',
  ].map((name) => EXPERIMENTAL + name),
);

/** Whether an etcd version no longer has a flag. 3.7 also removed all experimental ones. */
export function isEtcdFlagRemoved(name: string, { major, minor }: Release): boolean {
  if (major !== 3) return false;
  return (
    (minor >= 6 && removedIn36.has(name)) ||
    (minor >= 7 && (removedIn37.has(name) || name.startsWith(EXPERIMENTAL)))
  );
}

/** The value of etcd's `feature-gates` flag that the bundle and kubeadm set by default. */
const usualGates = 'InitialCorruptCheck=true';

/**
 * Returns the flags for an etcd version. Removed ones are renamed if possible, otherwise omitted.
 */
export function migrateEtcdFlags(
  options: readonly ProgramOption[],
  release: Release,
): ProgramOption[] {
  const gated = convertToEtcdFeatureGates(options);
  const kept = gated.filter(({ name }) => !isEtcdFlagRemoved(name, release));
  for (const option of gated.filter(({ name }) => isEtcdFlagRemoved(name, release))) {
    const name = option.name.slice(EXPERIMENTAL.length);
    const isNew = renamed.has(option.name) && !kept.some((each) => each.name === name);
    if (isNew) kept.push({ ...option, name });
  }
  return kept;
}

/**
 * Replaces experimental flags by their feature gates. etcd 3.6 knows both, but exits if a flag and
 * its gate are set together, and the bundle and kubeadm set a gate (etcd server/embed/config.go,
 * SetFeatureGatesFromExperimentalFlags, of 3.6.8).
 */
export function convertToEtcdFeatureGates(options: readonly ProgramOption[]): ProgramOption[] {
  const isGate = ({ name }: ProgramOption): boolean => Object.hasOwn(featureGates, name);
  const gates = options
    .filter(isGate)
    .map(({ name, value }) => `${featureGates[name]}=${value.trim() || 'true'}`);
  const kept = options.filter((option) => !isGate(option));
  if (gates.length === 0) return kept;
  const given = kept.findLast(({ name }) => name === 'feature-gates')?.value ?? usualGates;
  const value = mergedGates([...given.split(','), ...gates]);
  return [...kept.filter(({ name }) => name !== 'feature-gates'), { name: 'feature-gates', value }];
}

/** Keeps the last setting of each gate. */
function mergedGates(settings: readonly string[]): string {
  const byGate = new Map(
    settings.map((setting) => [setting.split('=')[0]?.trim(), setting.trim()]),
  );
  return [...byGate.values()].join(',');
}
