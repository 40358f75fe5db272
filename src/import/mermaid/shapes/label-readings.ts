/** Interprets a shape from its label alone. `readings.ts` also uses the rest of the diagram. */
import { message } from '../../../design/model/message.ts';
import { replaceSecretsInText, secretMask } from '../../../design/model/secrets/secret-patterns.ts';
import { hostCountInLabel, componentOfRole, type LabelReading, type LabelRole } from './labels.ts';
import { readingTexts, unread, type ShapeReading } from './reading.ts';
import type { ShapeRole } from './roles.ts';

const inheritable: ReadonlySet<ShapeRole> = new Set<ShapeRole>([
  'control-plane',
  'etcd',
  'worker',
  'load-balancer',
]);

export function interpretShapeByLabel(read: LabelReading): ShapeReading {
  const words = [...new Set(read.roles.flatMap((each) => each.words))];
  const weak = read.roles.some((each) => each.weak);
  const kinds = read.roles.map((each) => componentOfRole(each.role));
  const alternatives = weak
    ? kinds.flatMap((kind) =>
        kind === 'external-lb' ? ['load-balancer'] : kind === 'control-plane' ? ['worker'] : [],
      )
    : kinds.flatMap((kind) => (kind === 'vip' ? ['kube-vip', 'load-balancer'] : []));
  return {
    ...unread,
    ...read,
    evidence: message(readingTexts.label, { words }),
    confidence: weak ? 'likely' : 'sure',
    alternatives: read.roles.length > 1 ? [] : alternatives,
  };
}

/** Returns the roles that a host takes from the title of its box or from another name. */
export function inheritedRoles(
  read: LabelReading | undefined,
  label: string,
): readonly LabelRole[] {
  const roles = read?.roles ?? [];
  if (roles.length === 0 || !roles.every((each) => inheritable.has(componentOfRole(each.role))))
    return [];
  return roles.map((each) => ({
    ...impliedRole(componentOfRole(each.role), label),
    count: hostCountInLabel(label),
  }));
}

export function impliedRole(name: ShapeRole, text: string): LabelRole {
  return { role: name, words: [], weak: false, text, count: 1 };
}

export function includesRole(roles: readonly LabelRole[], whole: ShapeRole): boolean {
  return roles.some((each) => componentOfRole(each.role) === whole);
}

/** A login with its password, as in `root/Winter24!`. */
const login = /(?<=\b(?:root|admin(?:istrator)?) ?[/:] ?)(?=\S*\d)(?=\S*[a-z])\S{6,}/gi;

/** A label on one short line. It has no passwords, because the design stores unused labels. */
export const oneLine = (label: string): string => maskedLine(label).slice(0, 80);

export function maskedLine(label: string): string {
  const line = label.slice(0, 400).replaceAll('\n', ' ').replace(login, secretMask);
  return replaceSecretsInText(
    line,
    () => false,
    () => secretMask,
  );
}
