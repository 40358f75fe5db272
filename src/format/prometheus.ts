import { configText } from './text.ts';

/**
 * Escapes free text for a label or an annotation of an alert rule. Prometheus reads these as Go
 * templates, so each opening brace becomes an action that prints a brace.
 */
export function escapeGoTemplate(text: string): string {
  return configText(text).replaceAll('{', '{{"{"}}');
}

/**
 * Prints a PromQL string in double quotes (Go's escapes). Line breaks in the text become spaces.
 */
export function promqlString(text: string): string {
  return `"${configText(text).replaceAll(/["\\]/g, String.raw`\$&`)}"`;
}

/** Escapes text for an RE2 regular expression, so that it matches only itself. */
export function escapeRe2(text: string): string {
  return text.replaceAll(/[\\^$.|?*+()[\]{}]/g, String.raw`\$&`);
}
