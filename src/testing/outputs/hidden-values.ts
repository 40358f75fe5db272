/** Finds the values of a design that an output holds without showing them. */
import { inflateSync, unzlibSync } from 'fflate';
import type { Topology } from '../../design/model/topology.ts';

/** A value that `withTracedValues` puts into a design. */
const traced = /\bzq[a-z]{4}\b|\b10\.77\.\d+\.\d+/g;

/**
 * Gives the design's hosts, locations and private settings values that occur nowhere else, and adds
 * so many workers that diagrams count them.
 */
export function withTracedValues(design: Topology): Topology {
  let count = 0;
  const next = (): string => {
    count += 1;
    return `zq${String(count)
      .padStart(4, '0')
      .replace(/\d/g, (digit) => 'abcdefghij'[Number(digit)]!)}`;
  };
  const suffix = `${next()}.example`;
  const workers = Array.from({ length: 9 }, () => ({ id: next(), host: next() }));
  const [first] = design.hosts;
  const hosts = [
    ...design.hosts,
    ...workers.map(({ host }) => ({ ...first, id: host, interface: 'eth0' })),
  ].map((host, at) => ({
    ...host,
    name: `${next()}.${suffix}`,
    addresses: [`10.77.0.${at + 1}`, `10.77.1.${at + 1}`],
    interface: next(),
  }));
  return {
    ...design,
    metadata: { ...design.metadata, name: next() },
    cluster: {
      ...design.cluster,
      sshUser: next(),
      sshJumpHost: next(),
      apiServerOptions: [{ name: 'oidc-client-id', value: next() }],
    },
    failureDomains: design.failureDomains.map((each) => ({ ...each, name: next() })),
    hosts,
    components: [
      // An imported list gives the components the names of their hosts.
      ...design.components.map((each) => ({
        ...each,
        name: hosts.find(({ id }) => id === each.host)?.name ?? each.name,
      })),
      ...workers.map((worker) => ({ ...worker, kind: 'worker' as const, name: next() })),
    ],
    etcdClusters: design.etcdClusters.map((each) => ({ ...each, backupTarget: `nas:/${next()}` })),
    notes: [
      { id: next(), text: next() },
      { id: next(), text: next(), on: hosts[0]?.id },
    ],
    scenarios: [{ id: next(), name: next(), steps: [] }],
  };
}

/** The traced values in a plain text. */
export function tracedValuesIn(text: string): string[] {
  return [...new Set(text.match(traced))];
}

/** The traced values that `output` holds in any encoding, and that the text `shown` lacks. */
export function hiddenValuesIn(output: string | Uint8Array, shown: string): string[] {
  const visible = new Set(tracedValuesIn(shown));
  const all = decodedTexts(Buffer.from(output), 3).join('\n');
  return tracedValuesIn(all).filter((value) => !visible.has(value));
}

/** The texts that an SVG draws. */
export function drawnSvgTexts(svg: string): string {
  return (
    svg
      .match(/<text\b[^]*?<\/text>/g)
      ?.join('\n')
      .replace(/<[^<>]*>/g, ' ') ?? ''
  );
}

/** The labels of a Mermaid text, without its ids, comments and texts for screen readers. */
export function drawnMermaidLabels(text: string): string {
  const code = text.replace(/^\s*(?:%%|acc(?:Title|Descr)).*$/gm, '');
  // A shape without brackets, as in `lb-1:::heading`, shows its id.
  return code.match(/"[^"]*"|[[(|][^"\n[\]()|]+[\])|]|^ *[\w-]+(?=:::)/gm)?.join('\n') ?? '';
}

/** The bytes as text, and all that is packed in them: base64, hexadecimal UTF-16, deflate and zlib. */
function decodedTexts(bytes: Buffer, depth: number): string[] {
  const text = bytes.toString('latin1');
  if (depth === 0) return [text];
  const joined = text.replace(/\n(?:%% |\/\/ )?quorate1\+/g, '');
  const words = (joined.match(/[\w+/-]{24,}/g) ?? []).map((word) => Buffer.from(word, 'base64'));
  const streams = [...text.matchAll(/stream\r?\n|[iz]TXt\w+\0+/g)].map(({ 0: start, index }) =>
    bytes.subarray(index + start.length, text.indexOf('endstream', index) >>> 0),
  );
  const unpacked = [
    ...words.flatMap((word) => tryInflate(inflateSync, word) ?? word),
    ...streams.flatMap((stream) => tryInflate(unzlibSync, stream) ?? []),
  ];
  const hexadecimal = [...text.matchAll(/<FEFF((?:[\dA-F]{4})+)>/gi)].map(([, digits = '']) =>
    Buffer.from(digits, 'hex').swap16().toString('utf16le'),
  );
  return [text, ...hexadecimal, ...unpacked.flatMap((each) => decodedTexts(each, depth - 1))];
}

function tryInflate(inflate: (bytes: Uint8Array) => Uint8Array, bytes: Buffer): Buffer | undefined {
  try {
    const result = Buffer.from(inflate(bytes));
    return result.length > 0 ? result : undefined;
  } catch {
    return undefined;
  }
}
