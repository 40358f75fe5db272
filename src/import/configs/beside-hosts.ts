import { message, type Localized } from '../../design/model/message.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import type { ConfigNote, GivenConfig } from './facts.ts';
import { findConfigsInText } from './pieces.ts';
import { hostListReader } from './distributions/host-lists.ts';
import { ansibleReader } from './tools/ansible.ts';

const skipped: Localized = {
  en: 'this file lists the cluster’s hosts, so Quorate did not read the documents, examples, scripts and Terraform files next to it, such as {files}. To import a document, example or script too, specify it by name, or drag and drop it together with the folder.',
};

const script = /\.(?:ba)?sh$/;
const pageOrProgram = /\.(?:md|markdown|rst|a(?:scii)?doc|tf|tfvars)$|(?:^|\/)Vagrantfile$/i;
const example =
  /(?:^|\/)(?:docs?|examples?|samples?|tests|contrib|molecule)\/|[/._-](?:example|sample)(?:\.\w+)?$/i;

/**
 * If a folder has an inventory or collected hosts, drops its documentation, examples, Terraform
 * files and unreferenced scripts, which could describe other clusters.
 */
export function withoutAuxiliaryFiles(all: readonly GivenConfig[]): {
  readonly files: readonly GivenConfig[];
  readonly notes: readonly ConfigNote[];
} {
  const given = withoutKubesprayItself(all);
  const beside = new Set(
    given.filter(
      ({ file, host, isInFolder }) =>
        isInFolder && !host && [script, pageOrProgram, example].some((kind) => kind.test(file)),
    ),
  );
  const used = new Set(given.filter((each) => !beside.has(each)));
  const list =
    beside.size === 0 ? undefined : [...used].find((each) => each.host ?? listsMasters(each));
  if (list === undefined) return { files: given, notes: [] };
  const scripts = groupBy(
    [...beside].filter(({ file }) => script.test(file)),
    ({ file }) => file.split('/').at(-1) ?? file,
  );
  for (const each of used) {
    const named = [...scripts].flatMap(([name, copies]) =>
      each.text.includes(name) ? copies : [],
    );
    // Keeps scripts that a config or another kept script mentions, such as keepalived's health
    // check.
    if (
      named.length > 0 &&
      (beside.has(each) || findConfigsInText(each.text, each.file).length > 0)
    )
      for (const other of named) used.add(other);
    if (each.isInFolder && isLocalInventory(each.text)) used.delete(each);
  }
  const files = given.flatMap((each) => (used.has(each) ? [] : each.file)).slice(0, 3);
  const note = { at: { file: list.file, line: 1 }, message: message(skipped, { files }) };
  return { files: given.filter((each) => used.has(each)), notes: files.length > 0 ? [note] : [] };
}

/** The folders and files of Kubespray's repository that configure no cluster. */
const ofKubespray =
  /^(?:(?:roles|(?:extra_)?playbooks|contrib|docs|scripts|tests|test-infra|inventory\/local)\/|Vagrantfile$|[^/]+\.md$)/;

/** Drops Kubespray's own templates and defaults from a folder that has a copy of Kubespray. */
function withoutKubesprayItself(given: readonly GivenConfig[]): readonly GivenConfig[] {
  const roots = new Set(
    given.flatMap(({ file }) => /^(.*\/|)roles\/kubespray[-_]defaults\//.exec(file)?.[1] ?? []),
  );
  const isOwn = (file: string): boolean =>
    [...roots].some((root) => file.startsWith(root) && ofKubespray.test(file.slice(root.length)));
  return given.filter(({ file, isInFolder }) => !isInFolder || !isOwn(file));
}

/**
 * Whether this is kubespray's bundled local inventory, whose only host is the computer that runs
 * Ansible.
 */
function isLocalInventory(text: string): boolean {
  return /^node1 ansible_connection=local\b/.test(text) && !/ansible_host|node2/.test(text);
}

function listsMasters({ text, file }: GivenConfig): boolean {
  const reader = [hostListReader, ansibleReader].find((each) => each.canRead(text, file));
  const reading = isLocalInventory(text) ? undefined : reader?.read(text, file);
  return (
    reading?.ok === true &&
    reading.facts.some((fact) => fact.kind === 'machine' && fact.roles.includes('control-plane'))
  );
}
