import { basename, dirname, join } from 'node:path';

/** Adds a number to the name of a design file: `dir/page.topology.json` → `dir/page-2.topology.json`. */
export function numberedFileName(output: string, position: number): string {
  const [extension = '.json'] = /\.ya?ml$/i.exec(output) ?? [];
  return join(dirname(output), `${designNameFromPath(output)}-${position}.topology${extension}`);
}

/** The base name of a design file without its extension: `prod` for `prod.topology.json`. */
export function designNameFromPath(file: string): string {
  return basename(file).replace(/(\.topology)?\.(json|ya?ml)$/, '');
}

export const hasDesignExtension = (file: string): boolean => /\.(?:json|ya?ml)$/i.test(file);
