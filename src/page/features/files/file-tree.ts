import { fileKind, fileKinds, type FileKind } from '../../../bundle/file-kinds.ts';

/** A folder with `children`, or a file without. */
export interface FileNode {
  /** The path in the bundle. */
  readonly id: string;
  readonly label: string;
  readonly children?: readonly FileNode[];
  /** Number of files in this node. */
  readonly files: number;
}

interface Folder {
  readonly folders: Map<string, Folder>;
  readonly files: { readonly name: string; readonly path: string }[];
}

/** Minimum depth at which a folder with a single subfolder is merged with it. */
const joinedFrom = 3;

/**
 * Builds a tree of files, folders first, each group in the given order. In a host's folder
 * (`hosts/<name>`), a chain of single folders becomes one node: `etc/haproxy`.
 */
export function fileTree(paths: readonly string[]): readonly FileNode[] {
  const root: Folder = { folders: new Map(), files: [] };
  for (const path of paths) {
    const names = path.split('/');
    const name = names.pop() ?? path;
    let folder = root;
    for (const part of names) {
      let next = folder.folders.get(part);
      if (next === undefined) {
        next = { folders: new Map(), files: [] };
        folder.folders.set(part, next);
      }
      folder = next;
    }
    folder.files.push({ name, path });
  }
  return nodesOf(root, '', 1);
}

function nodesOf(folder: Folder, prefix: string, depth: number): readonly FileNode[] {
  const folders = Array.from(folder.folders, ([name, inner]): FileNode => {
    let label = name;
    let last = inner;
    for (;;) {
      const [only] = last.folders;
      if (depth < joinedFrom || last.files.length > 0 || last.folders.size !== 1) break;
      if (only === undefined) break;
      label += `/${only[0]}`;
      last = only[1];
    }
    const children = nodesOf(last, `${prefix}${label}/`, depth + 1);
    const files = children.reduce((sum, child) => sum + child.files, 0);
    // The slash distinguishes a folder from a file with the same path.
    return { id: `${prefix}${label}/`, label, children, files };
  });
  const files = folder.files.map(({ name, path }): FileNode => ({
    id: path,
    label: name,
    files: 1,
  }));
  return [...folders, ...files];
}

/** The ids of all folders. */
export function folderIds(nodes: readonly FileNode[]): string[] {
  return nodes.flatMap(({ id, children }) =>
    children === undefined ? [] : [id, ...folderIds(children)],
  );
}

/** The ids of the folders above a file, outermost first. Empty for an unknown file. */
export function foldersAbove(nodes: readonly FileNode[], path: string): string[] {
  for (const { id, children } of nodes) {
    if (children === undefined) continue;
    if (children.some((child) => child.id === path)) return [id];
    const above = foldersAbove(children, path);
    if (above.length > 0) return [id, ...above];
  }
  return [];
}

/** The paths of the files at or below a node. */
export function pathsBelow({ id, children }: FileNode): string[] {
  return children === undefined ? [id] : children.flatMap(pathsBelow);
}

/** Groups the files by purpose, one folder per kind. Files of a host are named by host and file. */
export function kindTree(
  paths: readonly string[],
  labelOf: (kind: FileKind) => string,
): readonly FileNode[] {
  return fileKinds.flatMap((kind): FileNode[] => {
    const children = paths
      .filter((path) => fileKind(path) === kind)
      .map((path): FileNode => ({ id: path, label: nameInKind(path), files: 1 }));
    if (children.length === 0) return [];
    return [{ id: `kind:${kind}/`, label: labelOf(kind), children, files: children.length }];
  });
}

/** Host or tool, and file name. For a drop-in file, also its folder, which shows the purpose. */
function nameInKind(path: string): string {
  const [, owner, name] =
    /^(?:hosts|tools|cloud)\/([^/]+)\/(?:.*\/)?((?:[^/]+\.d\/)?[^/]+)$/.exec(path) ?? [];
  return owner === undefined || name === undefined ? path : `${owner} · ${name}`;
}

/** Whether a path contains every word of a query, ignoring case. */
export function matchesQuery(path: string, query: string): boolean {
  const wanted = path.toLowerCase();
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => wanted.includes(word));
}

/**
 * Whether a folder is open by default: the list of hosts, and everything inside the folder of a
 * host, so that opening a host shows its files.
 */
export function isOpenAtFirst(folderId: string): boolean {
  return folderId === 'hosts/' || folderId.split('/').length > joinedFrom;
}
