import { hclLanguage } from 'codemirror-lang-hcl';

export type Node = ReturnType<typeof hclLanguage.parser.parse>['topNode'];

/** A node of the syntax tree, with the text of its file. */
export interface Expression {
  readonly node: Node;
  readonly source: string;
}

/** `type "label" { … }`, or a whole file. */
export interface HclInputBlock {
  readonly type: string;
  readonly labels: readonly string[];
  readonly file: string;
  readonly line: number;
  readonly attributes: ReadonlyMap<string, Expression>;
  readonly blocks: readonly HclInputBlock[];
}

/** The parsed Terraform files by folder. Each file is one `HclInputBlock`. */
export type Folders = ReadonlyMap<string, readonly HclInputBlock[]>;

/** The children of a node, without comments. */
export function childNodesOf(node: Node): Node[] {
  const children: Node[] = [];
  for (let each = node.firstChild; each !== null; each = each.nextSibling)
    if (each.name !== 'Comment') children.push(each);
  return children;
}

/** Returns the file as a block, and the line of its first syntax error. */
export function parseHcl(
  source: string,
  file: string,
): { body: HclInputBlock; wrong: number | undefined } {
  const tree = hclLanguage.parser.parse(source);
  const textOf = ({ from, to }: Node): string => source.slice(from, to);
  // `lineAt` counts lines incrementally, which works because blocks are visited in source order.
  let counted = 0;
  let line = 1;
  const lineAt = (offset: number): number => {
    line += source.slice(counted, offset).split('\n').length - 1;
    counted = offset;
    return line;
  };
  const blockOf = (node: Node, depth: number): HclInputBlock => {
    const body = node.getChild('Body');
    const type = node.getChild('BlockType');
    return {
      type: type === null ? '' : textOf(type),
      labels: node.getChildren('BlockLabel').map((label) => textOf(label).replaceAll('"', '')),
      file,
      line: lineAt(node.from),
      attributes: new Map(
        (body?.getChildren('Attribute') ?? []).flatMap((attribute) => {
          const [name, value] = [attribute.firstChild, attribute.getChild('Expression')];
          return name && value ? [[textOf(name), { node: value, source }] as const] : [];
        }),
      ),
      blocks:
        depth > 10
          ? []
          : (body?.getChildren('Block') ?? []).map((each) => blockOf(each, depth + 1)),
    };
  };
  const cursor = tree.cursor();
  while (!cursor.type.isError && cursor.next());
  const wrong = cursor.type.isError ? source.slice(0, cursor.from).split('\n').length : undefined;
  return { body: blockOf(tree.topNode, 0), wrong };
}
