import { memoizeByText } from '../../../design/model/utils/memoize.ts';
import type { Evaluator, NameScope } from './evaluate.ts';
import type { Folders, HclInputBlock } from './hcl.ts';
import {
  hclEntries,
  isList,
  isMapping,
  Lazy,
  mostItems,
  hclNumber,
  hclText,
  type Value,
} from './values.ts';
import { possibleInputs } from './variable-files.ts';

/**
 * An attribute that only the provider sets, such as an ID. It keeps its `resource`, so that
 * references between resources can be followed.
 */
export class ComputedAttribute extends Lazy {
  readonly resource: Resource;

  constructor(resource: Resource) {
    super(() => this);
    this.resource = resource;
  }
}

/** One instance of a `resource` block. */
export class Resource extends Lazy {
  readonly block: HclInputBlock;
  /**
   * Names that may hint at its role, the most specific first: the role and key of its `for_each`
   * item, its block label and its module names.
   */
  readonly labels: readonly string[];
  /** Its attributes, also those in nested blocks, by paths such as `network.ip`. */
  readonly settings: () => readonly (readonly [path: string, value: Value])[];

  constructor(
    block: HclInputBlock,
    labels: readonly string[],
    scope: NameScope,
    evaluator: Evaluator,
  ) {
    const own = lazyAttributesOf(block, scope, evaluator);
    super((name) => own(name) ?? new ComputedAttribute(this));
    this.block = block;
    this.labels = labels;
    this.settings = computeOnce(() =>
      flattenBlockAttributes(block, '', scope, evaluator),
    ) as Resource['settings'];
  }

  get type(): string {
    return this.block.labels[0] ?? '';
  }
}

function flattenBlockAttributes(
  { attributes, blocks }: HclInputBlock,
  path: string,
  scope: NameScope,
  evaluator: Evaluator,
): (readonly [string, Value])[] {
  return [
    ...[...attributes]
      .filter(([name]) => !/^(?:count|for_each|depends_on)$/.test(name))
      .map(([name, value]) => [path + name, evaluator.valueOf(value, scope)] as const),
    ...blocks.flatMap((inner) => {
      if (inner.type !== 'dynamic')
        return flattenBlockAttributes(inner, `${path}${inner.type}.`, scope, evaluator);
      // A `dynamic` block repeats its `content` for each item. If the items are unknown, it is
      // evaluated once, for its constant values.
      const [label = ''] = inner.labels;
      const items = hclEntries(evaluator.valueOf(inner.attributes.get('for_each'), scope));
      return (items ?? [[undefined, undefined]]).flatMap(([key, value]) => {
        evaluator.spend(10);
        if (evaluator.isExhausted) return [];
        const item = new Map<string, Value>(Object.entries({ key, value }));
        const itemScope: NameScope = (name) => (name === label ? item : scope(name));
        return inner.blocks.flatMap((each) =>
          flattenBlockAttributes(each, `${path}${label}.`, itemScope, evaluator),
        );
      });
    }),
  ];
}

/** A `resource` or `module` block whose number of instances is not in the files. */
export interface Uncounted {
  readonly block: HclInputBlock;
  readonly labels: readonly string[];
}

/** Memoises `compute`. A recursive call returns undefined, which ends circular references. */
function computeOnce<Result>(compute: () => Result): () => Result | undefined {
  let result: Result | undefined;
  let isStarted = false;
  return () => {
    if (!isStarted) {
      isStarted = true;
      result = compute();
    }
    return result;
  };
}

function lazyValuesByName(compute: (name: string) => Value): (name: string) => Value {
  const lazyValue = memoizeByText((name) => computeOnce(() => compute(name)));
  return (name) => lazyValue(name)();
}

function lazyAttributesOf(
  block: HclInputBlock,
  scope: NameScope,
  evaluator: Evaluator,
): (name: string) => Value {
  return lazyValuesByName((name) => evaluator.valueOf(block.attributes.get(name), scope));
}

/** The folder that a `module` block uses. Undefined if it is not among the files. */
export function folderOfModule(
  { file, attributes }: HclInputBlock,
  folders: Folders,
): string | undefined {
  const source = attributes.get('source');
  const parts = file.split('/').slice(0, -1);
  for (const part of source?.source.slice(source.node.from + 1, source.node.to - 1).split('/') ?? [
    '?',
  ]) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return folders.has(parts.join('/')) ? parts.join('/') : undefined;
}

const mostNesting = 6;

/**
 * Expands the Terraform module in `root` into its resource instances, as far as the files determine
 * them. `ambiguous` names the variables that are unknown because `.tfvars` files disagree.
 */
export function expandModule(
  root: string,
  folders: Folders,
  evaluator: Evaluator,
): {
  resources: readonly Resource[];
  uncounted: readonly Uncounted[];
  ambiguous: readonly string[];
} {
  const resources: Resource[] = [];
  const uncounted: Uncounted[] = [];
  const ambiguous: string[] = [];
  const pending: (() => Value)[] = [];

  const instantiateModule = (
    folder: string,
    around: readonly string[],
    input: (name: string) => (() => Value) | undefined,
  ): Lazy => {
    const blocks = (folders.get(folder) ?? []).flatMap((file) => file.blocks);
    const findBlock = (type: string, label: string): HclInputBlock | undefined =>
      blocks.find((block) => block.type === type && block.labels[0] === label);
    const expandInstances = (
      block: HclInputBlock,
      make: (inner: NameScope, labels: readonly string[]) => Value,
    ): Value => {
      const labels = [block.labels.at(-1) ?? '', ...around];
      const scopeWith =
        (name: string, values: Readonly<Record<string, Value>>): NameScope =>
        (wanted) =>
          wanted === name ? new Map(Object.entries(values)) : scope(wanted);
      const [count, each] = [block.attributes.get('count'), block.attributes.get('for_each')];
      if (count === undefined && each === undefined) return make(scope, labels);
      const value = evaluator.valueOf(count ?? each, scope);
      const length = count === undefined ? hclEntries(value)?.length : hclNumber(value);
      evaluator.spend(10 * Math.max(0, Math.min(length ?? 0, mostItems)));
      if (length === undefined || length > mostItems || evaluator.isExhausted)
        return void uncounted.push({ block, labels });
      if (count !== undefined)
        return Array.from({ length }, (_, index) => make(scopeWith('count', { index }), labels));
      return new Map(
        hclEntries(value)?.map(([at, item]) => {
          const key = hclText(isList(value) ? item : at) ?? String(at);
          const roles = isMapping(item)
            ? ['role', 'node_type'].flatMap((name) => hclText(item.get(name)) ?? [])
            : [];
          return [key, make(scopeWith('each', { key, value: item }), [...roles, key, ...labels])];
        }),
      );
    };
    const instances = new Map(
      blocks
        .filter(({ type }) => type === 'resource' || type === 'module')
        .map((block) => {
          const value = computeOnce(() =>
            expandInstances(block, (inner, labels) => {
              if (block.type === 'resource') {
                const resource = new Resource(block, labels, inner, evaluator);
                resources.push(resource);
                return resource;
              }
              const used = folderOfModule(block, folders);
              if (used === undefined || labels.length > 2 * mostNesting) return undefined;
              evaluator.spend(100);
              const given = lazyAttributesOf(block, inner, evaluator);
              return evaluator.isExhausted
                ? undefined
                : instantiateModule(used, labels, (name) =>
                    block.attributes.has(name) ? () => given(name) : undefined,
                  );
            }),
          );
          pending.push(value);
          return [
            [...(block.type === 'module' ? ['module'] : []), ...block.labels].join('.'),
            value,
          ];
        }),
    );
    const scope: NameScope = lazyValuesByName(
      (first) =>
        new Lazy(
          lazyValuesByName((name) => {
            if (first === 'var') {
              const given = input(name);
              return given
                ? given()
                : evaluator.valueOf(findBlock('variable', name)?.attributes.get('default'), scope);
            }
            if (first !== 'local') return instances.get(`${first}.${name}`)?.();
            const block = blocks.find(
              ({ type, attributes }) => type === 'locals' && attributes.has(name),
            );
            return evaluator.valueOf(block?.attributes.get(name), scope);
          }),
        ),
    );
    return new Lazy(
      lazyValuesByName((name) =>
        evaluator.valueOf(findBlock('output', name)?.attributes.get('value'), scope),
      ),
    );
  };

  instantiateModule(root, [], (name) => {
    const [value, ...others] = possibleInputs(root, folders, name);
    if (others.length > 0) return () => void ambiguous.push(name);
    return value && (() => evaluator.valueOf(value, () => undefined));
  });
  for (const value of pending) value();
  return { resources, uncounted, ambiguous };
}
