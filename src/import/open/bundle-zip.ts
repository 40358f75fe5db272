import { strFromU8 } from 'fflate';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { unzipUpTo } from '../../design/persistence/unzip-up-to.ts';

/** Maximum size of topology.json. A real one is much smaller. */
export const maxTopologyBytes = 20_000_000;

export type BundleZipResult =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly message: Message };

const texts = localizedTexts({
  broken: '{file} is not a valid zip. It may be incomplete. Download or copy it again.',
  noTopology: '{file} contains no topology.json. Choose a bundle that Quorate exported.',
  tooLarge: 'The topology.json in {file} is larger than 20 MB and was not read.',
});

/** Whether the bytes start like a zip. */
export function looksLikeZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 0x03 && bytes[3] === 0x04;
}

/**
 * Reads the topology from an exported bundle. Only `topology.json` is unpacked, and only up to the
 * limit, so a zip bomb costs little.
 */
export function readBundleZip(bytes: Uint8Array, file: string): BundleZipResult {
  const failWith = (text: Localized): BundleZipResult => ({
    ok: false,
    message: message(text, { file }),
  });
  const limits = { each: maxTopologyBytes, all: maxTopologyBytes };
  const files = unzipUpTo(bytes, (path) => path === 'topology.json', limits);
  if (files === 'damaged') return failWith(texts.broken);
  if (files === 'too-large') return failWith(texts.tooLarge);
  const topology = files.get('topology.json');
  return topology === undefined
    ? failWith(texts.noTopology)
    : { ok: true, text: strFromU8(topology) };
}
