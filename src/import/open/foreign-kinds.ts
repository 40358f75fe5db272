import { strFromU8 } from 'fflate';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';

const texts = localizedTexts({
  refused: '{file} is {kind}. {bring}',
  nodes:
    'Quorate cannot read the hosts from it. Import the output of “kubectl get nodes -o json”, a host list, or the load balancer’s config.',
  inventory: 'Import its inventory, together with the group_vars directory.',
  files: 'Import the files that it uses or generates, such as haproxy.cfg and keepalived.conf.',
  drawing:
    'Quorate cannot read this kind of diagram. Import a host list, a draw.io drawing or a Mermaid diagram.',
  workbook:
    'Quorate reads only .xlsx workbooks that are not password-protected. Save it in that format, or copy and paste the rows that list the hosts.',
  design: 'Use the design file that the report was made from.',
  rows: 'Quorate cannot read it. If it contains a host list, copy and paste the rows.',
});

interface ForeignKind {
  /** Patterns that must all match the file. */
  readonly marks: readonly RegExp[];
  readonly kind: Localized;
  readonly bring: Localized;
}

/**
 * Unsupported file types that users often try to import, each with advice on what to import
 * instead.
 */
const foreignKinds: readonly ForeignKind[] = [
  {
    marks: [
      /^[[{]/,
      /"(?:unusedWaivers|apiDown|tolerates|failingShare|ruleId|drawnElsewhere|diagnostics)":/,
    ],
    kind: { en: 'a report from Quorate, not a design' },
    bring: texts.design,
  },
  {
    marks: [/"type"\s*:\s*"excalidraw"/],
    kind: { en: 'an Excalidraw drawing' },
    bring: texts.drawing,
  },
  {
    marks: [/^["']?apiVersion["']?\s*:\s*["']?(?:[a-z]+\.)?cluster\.x-k8s\.io\//m],
    kind: { en: 'a Cluster API object' },
    bring: texts.nodes,
  },
  {
    marks: [/^services:/m, /^[ \t]+image:/m],
    kind: { en: 'a Compose file' },
    bring: texts.files,
  },
  {
    marks: [/^\s{0,9}Vagrant\.configure\b/m],
    kind: { en: 'a Vagrantfile' },
    bring: texts.nodes,
  },
  {
    marks: [/^kind: Config$/m, /^clusters:/m],
    kind: { en: 'a kubeconfig' },
    bring: texts.nodes,
  },
  {
    marks: [/^(?:- | {2})hosts:/m, /^ {2}(?:tasks|roles):/m],
    kind: { en: 'an Ansible playbook' },
    bring: texts.inventory,
  },
  {
    marks: [/^masterHosts:/m, /^virtualIp:/m],
    kind: { en: 'a dorycli input file' },
    bring: texts.files,
  },
  {
    marks: [/^apiVersion: (?!quorate)[\w./-]+$/m, /^kind: (?!Topology)[A-Z]\w+$/m],
    kind: { en: 'a Kubernetes object that does not describe the control plane' },
    bring: texts.nodes,
  },
];

/** Says what a file is and what to import instead. Undefined for an unknown kind. */
export function unsupportedTextMessage(text: string, file: string): Message | undefined {
  return unsupportedFileMessage(foreignKinds, text.slice(0, 100_000).replaceAll('\r', ''), file);
}

/**
 * Unsupported office documents. The zip formats are recognised by entry names at the start and end
 * of the file.
 */
const officeKinds: readonly ForeignKind[] = [
  {
    marks: [/^\xD0\xCF.\xE0\xA1\xB1/],
    kind: { en: 'an old or encrypted Office document' },
    bring: texts.workbook,
  },
  {
    marks: [/^PK/, /mimetypeapplication\/vnd\.oasis\.opendocument\.spreadsheet/],
    kind: { en: 'an OpenDocument spreadsheet' },
    bring: texts.workbook,
  },
  {
    marks: [/^PK/, /\[Content_Types\]\.xml/, /visio\/document\.xml/],
    kind: { en: 'a Visio drawing' },
    bring: texts.drawing,
  },
  {
    marks: [/^PK/, /\[Content_Types\]\.xml/, /word\/document\.xml|ppt\/presentation\.xml/],
    kind: { en: 'a Word or PowerPoint document' },
    bring: texts.rows,
  },
];

/** Like {@link unsupportedTextMessage}, for files that are not text. */
export function unsupportedBinaryMessage(bytes: Uint8Array, file: string): Message | undefined {
  const ends = [bytes.subarray(0, 1_000), bytes.subarray(-50_000)];
  return unsupportedFileMessage(
    officeKinds,
    ends.map((part) => strFromU8(part, true)).join(''),
    file,
  );
}

function unsupportedFileMessage(
  kinds: readonly ForeignKind[],
  text: string,
  file: string,
): Message | undefined {
  const found = kinds.find(({ marks }) => marks.every((mark) => mark.test(text)));
  return found && message(texts.refused, { file, kind: found.kind, bring: found.bring });
}
