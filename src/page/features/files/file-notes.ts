import type { Bundle, Remark } from '../../../bundle/bundle.ts';

/** Remarks on one file: missing parts, and settings that its tool does not support. */
export interface FileRemarks {
  readonly notes: readonly Remark[];
  readonly limits: readonly Remark[];
}

/**
 * The remarks on the file at `path`. A limit of a tool or cloud provider applies to every file in
 * its folder.
 */
export function fileRemarksOf({ notes, limits }: Bundle, path: string): FileRemarks {
  const folder = /^(?:tools|cloud)\/[^/]+\//.exec(path)?.[0];
  const isAbout = ({ paths }: Remark): boolean => paths.includes(path);
  return {
    notes: notes.filter(isAbout),
    limits: limits.filter(
      (limit) =>
        isAbout(limit) ||
        (folder !== undefined && limit.paths.some((each) => each.startsWith(folder))),
    ),
  };
}
