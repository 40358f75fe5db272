import { localizedTexts } from '../../../design/model/message.ts';
import type { ConfigReading } from '../facts.ts';
import { FileNotes } from '../text/notes.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import { templateFault, withPlainMarks, withProblems } from '../text/template.ts';
import { checkOf } from './keepalived-check.ts';
import { parseKeepalived } from './keepalived-syntax.ts';
import { allOf, lastOf, valueOf, type Statement } from './statements.ts';

const texts = localizedTexts({
  unchecked: 'the instance tracks no script, so the VIP stays on a host whose load balancer fails.',
  nopreempt: 'keepalived ignores nopreempt with “state MASTER”.',
  weight:
    'with nopreempt, a check that only changes the priority never moves the VIP. Remove its weight.',
  pipe: 'the script ends with “{program}”, so it always succeeds.',
  emptyPeers:
    'unicast_peer is empty, because the script sets {name} only for one command. Use {name}=$(…).',
  random: 'auth_pass is random, so each host gets another password and holds the VIP.',
});

/** Lines that differ from host to host. */
const ownLines =
  /^[ \t]*(?:unicast_src_ip|mcast_src_ip|interface|router_id|state|priority)[ \t].*|\bunicast_peer[ \t]*\{[ \t]*(?:\n.*){1,9}?\n[ \t]*\}/gm;

/**
 * Parses a file that may have marks. If only the values of each host are marks, the file still tells
 * the VIP and its settings. Any other template is refused, with the problems of its plain lines.
 * @param script the script that writes the file, or the file itself
 */
export function parseTemplate(
  text: string,
  file: string,
  script: string,
): { readonly root: readonly Statement[]; readonly refusal?: ConfigReading } {
  if (templateFault(text) === undefined) return { root: parseKeepalived(text) };
  const hasBranches = /\{%|%\{|<%[^=]/.test(text);
  const shared = text.replace(ownLines, (own) => own.replace(/.+/g, ''));
  const fault = templateFault(hasBranches ? text : shared);
  if (fault === undefined) return { root: parseKeepalived(text.replace(ownLines, withPlainMarks)) };
  const root = parseKeepalived(withPlainMarks(text));
  const notes = new FileNotes(file);
  for (const { block = [], line } of allOf(root, 'vrrp_instance')) {
    const tracked = [...allOf(block, 'track_script'), ...allOf(block, 'track_process')].flatMap(
      (each) => each.block ?? [],
    );
    if (tracked.length === 0 && allOf(root, 'virtual_server').length === 0)
      notes.add(line, texts.unchecked);
    else if (!allOf(root, 'vrrp_script').some(({ words }) => hasPlaceholder(words[1] ?? '')))
      checkOf(block, root, notes);
    const nopreempt = lastOf(block, 'nopreempt');
    if (nopreempt !== undefined && valueOf(block, 'state') === 'MASTER')
      notes.add(nopreempt.line, texts.nopreempt);
    else if (nopreempt !== undefined && hasWeight(block, root))
      notes.add(nopreempt.line, texts.weight);
  }
  for (const { block } of allOf(root, 'vrrp_script')) {
    const { words = [], line = 1 } = lastOf(block, 'script') ?? {};
    const program = endOfPipe(words.slice(1).join(' '));
    if (program !== undefined) notes.add(line, texts.pipe, { program });
  }
  const peers = /\bunicast_peer\s*\{\s*\$\{?(\w+)\}?\s*\}/.exec(text);
  if (peers?.[1] !== undefined && isSetForCommand(script, peers[1])) {
    const line = text.slice(0, peers.index).split('\n').length;
    notes.add(line, texts.emptyPeers, { name: peers[1] });
  }
  const random = text
    .split('\n')
    .findIndex((line) => /^\s*auth_pass .*(?:uuidgen|RANDOM|urandom|openssl rand)/.test(line));
  if (random >= 0) notes.add(random + 1, texts.random);
  return { root, refusal: withProblems(fault, notes.all) };
}

function hasWeight(instance: readonly Statement[], root: readonly Statement[]): boolean {
  const { checkWeight = 0 } = checkOf(instance, root, new FileNotes('')).settings;
  return Math.abs(checkWeight) > 0;
}

/** A pipe has the status of its last program. Returns that program if it succeeds with any input. */
function endOfPipe(command: string): string | undefined {
  if (/[;`]|&&|\|\||\$\(|pipefail/.test(command)) return undefined;
  return /\| *(wc|cat|cut|head|tail|tee|tr|sort)\b[^|]*$/.exec(command)?.[1];
}

/** `NAME=sed file` runs `file` with the variable, and leaves it unset for the rest of the script. */
function isSetForCommand(script: string, name: string): boolean {
  const values = script
    .split('\n')
    .filter((line) => line.includes(`${name}=`))
    .map((line) => line.trim().replace(`${name}=`, '='));
  return values.length > 0 && values.every((value) => /^=[\w/.-]+ +[^\s#;&|]/.test(value));
}
