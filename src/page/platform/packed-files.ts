import { gzipSync, strToU8 } from 'fflate';
import type { BundleFile } from '../../bundle/exporter.ts';

/** The files of a bundle as JSON, compressed with gzip. */
export type PackedFiles = ArrayBuffer;

export function packFiles(files: readonly BundleFile[]): PackedFiles {
  return new Uint8Array(gzipSync(strToU8(JSON.stringify(files)))).buffer;
}

export async function unpackFiles(packed: PackedFiles): Promise<readonly BundleFile[]> {
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
  return JSON.parse(await new Response(stream).text()) as BundleFile[];
}
