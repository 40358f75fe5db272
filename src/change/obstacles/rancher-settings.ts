/** The steps of a plan for k3s or RKE2 that change the settings of nodes. */
import { parse } from 'yaml';
import { buildDistributionFiles } from '../../bundle/bundle.ts';
import { rancherFolder, type RancherId } from '../../bundle/distribution-configs/rancher.ts';
import { completeDesign } from '../../bundle/draft/complete-design.ts';
import { stepText } from '../../bundle/shell/step.ts';
import { runningServerKeys } from '../../design/model/control-plane/server-keys.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { auditPolicyFile } from '../../design/site/api-server-settings.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { PlanItem } from '../change-plan.ts';

const texts = localizedTexts({
  keys: 'On {hosts}, change these keys in {config}. If a key is set by a file in `config.yaml.d` or by a service flag, change it there.',
  add: 'Add {value} to the {key} list, unless it is already there.',
  drop: 'Remove {value} from the {key} list.',
  set: 'Set {key} to {value}.',
  unset: 'Remove {key}.',
  files:
    'On {hosts}, merge the new {paths} from the target design’s “Config files” into your existing files.',
  oldFiles: 'On {hosts}, edit {paths} to remove the settings that came from the running design.',
  serverKeys:
    'The two designs have different values for {keys} in checks.serverKeys, and the plan does not change these keys on the servers. A new server with different values may not be able to join.',
});

/**
 * The keys that an edit and a restart can change. Others count only when a node registers, or need
 * a procedure of the installer, such as `secrets-encryption` and `cni`.
 */
const editableKeys = /^(?:server|tls-san|audit-policy-file|flannel-iface|[a-z-]+-arg)$/;

type Files = ReadonlyMap<string, string>;

/** Remembers which design's files each node has, while the steps are written in their order. */
export class NodeSettings {
  readonly #config: string;
  readonly #start: Topology;
  readonly #installed = new Map<string, Topology>();
  readonly #joined = new Set<string>();
  readonly #files = new Map<Topology, Files>();

  constructor(id: RancherId, start: Topology) {
    this.#config = `${rancherFolder(id)}/config.yaml`;
    this.#start = start;
  }

  /** Nodes that join get the files of the target design, so no later step edits them. */
  markJoined(nodes: readonly SiteHost[]): void {
    for (const { host } of nodes) this.#joined.add(host.id);
  }

  /** The edits that give `nodes` the settings of `design`, and the nodes that have any. */
  install(
    nodes: readonly SiteHost[],
    design: Topology,
  ): { items: PlanItem[]; changed: SiteHost[] } {
    const edits = nodes
      .filter(({ host }) => !this.#joined.has(host.id))
      .map((at) => {
        const had = this.#filesOn(at, this.#installed.get(at.host.id) ?? this.#start);
        const has = this.#filesOn(at, design);
        const differing = [...new Set([...had.keys(), ...has.keys()])].filter(
          (path) =>
            path !== this.#config && path !== auditPolicyFile && had.get(path) !== has.get(path),
        );
        const keys = keyEdits(had.get(this.#config), has.get(this.#config));
        const [paths, gone] = [true, false].map((is) =>
          differing.filter((each) => has.has(each) === is),
        );
        return { at, edit: { keys, paths: paths ?? [], gone: gone ?? [] } };
      });
    for (const { host } of nodes) this.#installed.set(host.id, design);
    const needed = edits.filter(({ edit }) => Object.values(edit).some(({ length }) => length > 0));
    const items = [...groupBy(needed, ({ edit }) => JSON.stringify(edit)).values()].flatMap(
      (alike) => {
        const { keys, paths, gone } = alike[0].edit;
        const hosts = alike.map(({ at }) => at.name);
        const naming = (text: typeof texts.files, all: readonly string[]) =>
          all.length > 0
            ? [stepText(text, { hosts, paths: all.map((each) => inlineCode(each)) })]
            : [];
        const config = inlineCode(this.#config);
        return [
          ...(keys.length > 0
            ? [stepText(texts.keys, { hosts, config }), ...keys.map((text) => ({ text }))]
            : []),
          ...naming(texts.files, paths),
          ...naming(texts.oldFiles, gone),
        ];
      },
    );
    return { items, changed: needed.map(({ at }) => at) };
  }

  /** The names that the certificates of `nodes` need for `design`. They lose none yet. */
  addNames(nodes: readonly SiteHost[], design: Topology): PlanItem[] {
    const missing = nodes.flatMap((at) => {
      const [had = [], has = []] = [this.#installed.get(at.host.id) ?? this.#start, design].map(
        (each) => [keysIn(this.#filesOn(at, each).get(this.#config))['tls-san'] ?? []].flat(),
      );
      return has.filter((name) => !had.includes(name));
    });
    const edits = Array.from(new Set(missing), (name) =>
      stepText(texts.add, { key: inlineCode('tls-san'), value: inlineCode(String(name)) }),
    );
    const data = { hosts: nodes.map(({ name }) => name), config: inlineCode(this.#config) };
    return edits.length > 0 ? [stepText(texts.keys, data), ...edits] : [];
  }

  #filesOn({ folder }: SiteHost, design: Topology): Files {
    // Both sides get the same `checks`, because no step changes `serverKeys`.
    const build = () =>
      buildDistributionFiles(completeDesign({ ...design, checks: this.#start.checks }).index);
    const all =
      this.#files.get(design) ?? new Map(build().map((each) => [each.path, each.content]));
    this.#files.set(design, all);
    const own = [...all].filter(
      ([path]) => /^\/(?:etc|var)\//.test(path.slice(folder.length)) && path.startsWith(folder),
    );
    return new Map(own.map(([path, content]) => [path.slice(folder.length), content]));
  }
}

const keysIn = (config = '{}') => parse(config) as Record<string, unknown>;

function keyEdits(before: string | undefined, after: string | undefined): Message[] {
  if (before === undefined || after === undefined) return [];
  const [had, has] = [keysIn(before), keysIn(after)];
  const names = Object.keys({ ...had, ...has }).filter((name) => editableKeys.test(name));
  return names.flatMap((name) => {
    const [was, is] = [had[name], has[name]];
    const edit = (text: typeof texts.add, value?: unknown): Message =>
      message(text, { key: inlineCode(name), value: inlineCode(String(value)) });
    if (!Array.isArray(was) && !Array.isArray(is))
      return was === is ? [] : edit(is === undefined ? texts.unset : texts.set, is);
    const [old = [], now = []] = [was, is].map((list) => [list ?? []].flat());
    return [
      ...old.filter((each) => !now.includes(each)).map((each) => edit(texts.drop, each)),
      ...now.filter((each) => !old.includes(each)).map((each) => edit(texts.add, each)),
    ];
  });
}

export function changedServerKeyNotes(from: Topology, to: Topology): Message[] {
  const [had = [], has = []] = [from, to].map(runningServerKeys);
  const all = [...had, ...has];
  const differing = all.filter((entry) =>
    [had, has].some(
      (list) => !list.some(({ name, value }) => name === entry.name && value === entry.value),
    ),
  );
  const keys = Array.from(new Set(differing.map(({ name }) => name)), (name) => inlineCode(name));
  return keys.length > 0 ? [message(texts.serverKeys, { keys })] : [];
}
