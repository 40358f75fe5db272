import { localized, type Localized } from '../../design/model/message.ts';
import type { BundleFile } from '../exporter.ts';
import { distributionExplanations } from './distributions.ts';
import { etcdExplanations } from './etcd.ts';
import type { Explanation } from './explanation.ts';
import { loadBalancerExplanations } from './load-balancer.ts';
import { nodeExplanations } from './nodes.ts';
import { siteExplanations } from './site.ts';

export const explanations: readonly Explanation[] = [
  ...loadBalancerExplanations,
  ...etcdExplanations,
  ...nodeExplanations,
  ...siteExplanations,
  ...distributionExplanations,
];

export interface ExplainedLine {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly text: string;
  readonly reason: Localized;
  readonly source: string;
}

export interface ExplainedFile {
  readonly about: Localized;
  /** Sorted by line number. */
  readonly lines: readonly ExplainedLine[];
}

/** Explains the purpose of a file and its non-obvious lines. Undefined without an explanation. */
export function explainFile({ path, content }: BundleFile): ExplainedFile | undefined {
  const found = explanations.find((each) => each.path.test(path));
  if (found === undefined) return undefined;
  const texts = content.split('\n').map((line) => line.trim());
  const lines = found.lines.flatMap(({ line, reason, source }): ExplainedLine[] => {
    const at = texts.findIndex((text) => line.test(text));
    return at < 0
      ? []
      : [{ line: at + 1, text: texts[at] ?? '', reason: localized(reason), source }];
  });
  return { about: localized(found.about), lines: lines.toSorted((a, b) => a.line - b.line) };
}
