import type { Expression, Folders } from './hcl.ts';

/**
 * Returns the values that the `.tfvars` files can give a variable of the module in `root`.
 * Undefined means the variable's default. There are several if the value depends on which
 * file the user passes with `-var-file`.
 */
export function possibleInputs(
  root: string,
  folders: Folders,
  name: string,
): readonly (Expression | undefined)[] {
  const own = folders.get(root) ?? [];
  const named = (pattern: RegExp) => own.filter(({ file }) => pattern.test(file));
  // Terraform loads these without `-var-file`, in this order, and the last value wins.
  const automatic = [
    ...named(/(?:^|\/)terraform\.tfvars(?:\.json)?$/),
    ...named(/\.auto\.tfvars(?:\.json)?$/).toSorted((a, b) => (a.file < b.file ? -1 : 1)),
  ];
  const loaded = automatic.findLast(({ attributes }) => attributes.has(name))?.attributes.get(name);
  const passed = [...folders]
    .flatMap(([folder, files]) => (belongsTo(root, folder, folders) ? files : []))
    .filter((each) => isVariableFile(each) && !automatic.includes(each))
    .map(({ attributes }) => attributes.get(name) ?? loaded);
  const values = loaded === undefined ? passed : [loaded, ...passed];
  const textOf = (value: Expression | undefined): string | undefined =>
    value?.source.slice(value.node.from, value.node.to);
  return [...new Map(values.map((value) => [textOf(value), value])).values()];
}

/**
 * Rewrites a `.tfvars.json` file as HCL, in which every JSON value is an expression. Invalid JSON
 * stays as it is, so that `parseHcl` reports it.
 */
export function variablesAsHcl(json: string): string {
  try {
    return Object.entries(JSON.parse(json) as object)
      .map(([name, value]) => `${name} = ${JSON.stringify(value)}\n`)
      .join('');
  } catch {
    return json;
  }
}

const isVariableFile = ({ file }: { readonly file: string }): boolean =>
  /\.tfvars(?:\.json)?$/.test(file);

/**
 * Whether the `.tfvars` files in `folder` are for the module in `root`. They are for the nearest
 * module that contains the folder, and for every module if there is none. Samples are for none.
 */
function belongsTo(root: string, folder: string, folders: Folders): boolean {
  const parts = folder.split('/');
  const nearest = [...parts.map((_, at) => parts.slice(0, parts.length - at).join('/')), ''].find(
    (each) => folders.get(each)?.every(isVariableFile) === false,
  );
  if (/(?<![a-z])(?:sample|example)/i.test(folder.slice(nearest?.length))) return false;
  return nearest === undefined || nearest === root;
}
