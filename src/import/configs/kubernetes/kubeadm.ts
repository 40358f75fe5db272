import type { clusterKinds } from '../../../design/model/control-plane/kubeadm-fields.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { ConfigReader, Fact } from '../facts.ts';
import { readClusterConfiguration } from './kubeadm-cluster.ts';
import type { KubeadmContext } from './kubeadm-context.ts';
import { readClusterStatus, readInitOrJoinConfig } from './kubeadm-node.ts';
import { passThroughKubeadmFields } from './pass-through-kubeadm-fields.ts';
import { FileNotes } from '../text/notes.ts';
import { extractYamlHeredocs } from '../text/shell-text.ts';
import { unrenderedTemplateError } from '../text/template.ts';
import { itemsAt, readYamlFile, textAt, type ConfigValue } from '../text/yaml-file.ts';

const texts = localizedTexts({
  oldApi: 'current kubeadm versions no longer read {api}. Its settings were imported anyway.',
  list: '{api} requires {key} to be a list of names and values. kubeadm rejects the mapping used here.',
  mapping:
    '{api} requires {key} to be a mapping of names to values. kubeadm rejects the list used here.',
  mixed:
    'the file mixes {versions}. Use one API version, so that a newer kubeadm can read all the YAML documents in the file.',
  timeout:
    'v1beta4 does not support timeoutForControlPlane. Use timeouts.controlPlaneComponentHealthCheck in InitConfiguration.',
  nothing:
    'This file contains no kubeadm InitConfiguration, ClusterConfiguration or JoinConfiguration.',
});

const group = /^[ \t]*["']?apiVersion["']?[\s\u00A0]*:[\s\u00A0]*["']?kubeadm\.k8s\.io\//m;
/** The ConfigMap of a running cluster: `kubectl -n kube-system get configmap kubeadm-config`. */
const configMap = /^[ \t]*["']?name["']?[ \t]*:[ \t]*["']?kubeadm-config["']?/m;

/**
 * Reads files for `kubeadm init` and `join`, the output of `kubeadm config print`, the ConfigMap
 * `kubeadm-config`, and scripts that write such files.
 */
export const kubeadmReader: ConfigReader = {
  id: 'kubeadm',
  name: 'kubeadm',
  canRead: (text) => !/^[ \t]*```/m.test(text) && (group.test(text) || configMap.test(text)),
  read: (text, file) => {
    const notes = new FileNotes(file);
    const config = extractYamlHeredocs(text, (body) => group.test(body));
    // Placeholders mean an unrendered template only in a plain file. In a script, they are shell
    // variables.
    const fault = config === text ? unrenderedTemplateError(text) : undefined;
    if (fault !== undefined) return fault;
    const read = readYamlFile(config, notes);
    if (!read.ok) return read;
    const context: KubeadmContext = { file, facts: [], notes };
    const known = read.documents
      .flatMap((document) => unpackConfigMaps(document, notes))
      .filter((document) => readKubeadmDocument(document, context));
    const versions = new Set(
      known.flatMap((each) => textAt(each, 'apiVersion')?.match(/^kubeadm\..*/) ?? []),
    );
    if (versions.size > 1 && config === text && !configMap.test(text))
      notes.add(known[0]?.line ?? 1, texts.mixed, { versions: [...versions] });
    return known.length === 0
      ? { ok: false, message: message(texts.nothing) }
      : { ok: true, facts: withEtcdRoleIfEtcdOnly(context.facts), notes: notes.all };
  },
};

/**
 * Gives the host the role `etcd` instead of master if the kubeadm file sets up only an etcd member.
 */
function withEtcdRoleIfEtcdOnly(facts: readonly Fact[]): readonly Fact[] {
  const isEtcdOnly = hasOnlyEtcd(facts);
  return facts.map((fact) =>
    isEtcdOnly && fact.kind === 'machine' ? { ...fact, roles: ['etcd'] } : fact,
  );
}

function hasOnlyEtcd(facts: readonly Fact[]): boolean {
  return facts.some((fact) => fact.kind === 'etcd' && fact.placement === undefined);
}

function readKubeadmDocument(document: ConfigValue, context: KubeadmContext): boolean {
  const api = document.at('apiVersion')?.text() ?? '';
  const kind = document.at('kind')?.text();
  if (/^kube(?:let|proxy)\.config\.k8s\.io\//.test(api)) {
    if (kind !== 'KubeletConfiguration' && kind !== 'KubeProxyConfiguration') return false;
    addKeptFieldsFact(kind, document, context);
    if (
      textAt(document, 'mode') === 'ipvs' &&
      itemsAt(document, 'ipvs', 'excludeCIDRs').length === 0
    ) {
      const at = { file: context.file, line: document.line };
      context.facts.push({ kind: 'cluster', at, settings: {}, cleansIpvs: true });
    }
    return true;
  }
  if (!api.startsWith('kubeadm.k8s.io/')) return false;
  const before = context.facts.length;
  switch (kind) {
    case 'ClusterConfiguration':
      readClusterConfiguration(document, context);
      // Keeps no fields from an etcd-only file, because they apply to one member and not to the
      // cluster.
      if (!hasOnlyEtcd(context.facts.slice(before))) addKeptFieldsFact(kind, document, context);
      break;
    case 'InitConfiguration':
    case 'JoinConfiguration':
      readInitOrJoinConfig(document, context);
      break;
    case 'MasterConfiguration':
      readClusterConfiguration(document, context);
      readInitOrJoinConfig(document, context);
      break;
    case 'ClusterStatus':
      readClusterStatus(document, context);
      break;
    default:
      return false;
  }
  reportRejectedSettings(document, api, context);
  return true;
}

function addKeptFieldsFact(
  kind: (typeof clusterKinds)[number],
  document: ConfigValue,
  context: KubeadmContext,
): void {
  const { kubeadm } = passThroughKubeadmFields(kind, document, context);
  if (kubeadm === undefined) return;
  const at = { file: context.file, line: document.line };
  context.facts.push({ kind: 'cluster', at, settings: {}, kubeadm });
}

/** Replaces a ConfigMap by the documents that it contains as text. */
function unpackConfigMaps(document: ConfigValue, notes: FileNotes): readonly ConfigValue[] {
  if (document.at('kind')?.text() === 'List') {
    return (document.at('items')?.items() ?? []).flatMap((item) => unpackConfigMaps(item, notes));
  }
  if (document.at('kind')?.text() !== 'ConfigMap') return [document];
  return (document.at('data')?.entries() ?? []).flatMap(([, value]) => {
    // Offsets line numbers by `value.line`, because the text starts on the line after its key.
    const inner = readYamlFile(value.text() ?? '', notes, value.line);
    return inner.ok ? inner.documents : [];
  });
}

/** Adds notes on settings that this version of the kubeadm API rejects. */
function reportRejectedSettings(
  document: ConfigValue,
  api: string,
  { notes }: KubeadmContext,
): void {
  if (api.includes('alpha')) return notes.add(document.line, texts.oldApi, { api });
  const isNew = !/v1beta[123]$/.test(api);
  const timeout = document.at('apiServer', 'timeoutForControlPlane');
  if (isNew && timeout !== undefined) notes.add(timeout.line, texts.timeout);
  for (const path of [
    ['apiServer', 'extraArgs'],
    ['controllerManager', 'extraArgs'],
    ['scheduler', 'extraArgs'],
    ['etcd', 'local', 'extraArgs'],
    ['nodeRegistration', 'kubeletExtraArgs'],
  ]) {
    const args = document.at(...path);
    if (args === undefined) continue;
    const about = { api, key: path.join('.') };
    const isWrong = isNew ? args.entries().length > 0 : (args.items() ?? []).length > 0;
    if (isWrong)
      notes.add(args.line, isNew ? texts.list : texts.mapping, about, ['args-form', about.key]);
  }
}
