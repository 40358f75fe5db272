import { fieldOfHeader, knownRolesIn } from './words.ts';

/** A line without bullets, bold marks, the marks of a heading, and empty cells at its ends. */
export function plainLine(line: string): string {
  return line
    .replace(/\*\*|`/g, '')
    .replace(/^[\s#>=*•+,;-]*(?:(?:\d\d?|h[1-6])[.)] +|\[[ x]\] )?|(?<![\s#=,;-])[\s#=,;-]+$/g, '')
    .replace(/^"([^"]*)"$/, '$1');
}

/** Whether a line has several cells. A comma that is followed by a space is only punctuation. */
export const hasCells = (line: string): boolean => /[\t|]|[,;]\S|[^.:\s] {2,}[^\s(]/.test(line);

/** Whether a text has at least four ordinary words. Names, roles and headers do not count. */
export function isSentence(text: string): boolean {
  if (hasCells(text)) return false;
  const words =
    text.match(/\p{Script=Han}{2}|(?<![\w.-])[^\P{L}\p{Script=Han}]{2,}(?![\w-]|\.\w)/gu) ?? [];
  const ordinary = words
    .slice(0, 12)
    .filter((word) => !fieldOfHeader(word) && knownRolesIn(word).length === 0);
  return ordinary.length > 3 && text.split(', ', 9).length < ordinary.length;
}

/** Puts each sentence of a paragraph on its own line, so that “The VIP is 10.0.0.9.” is found. */
export function splitSentences(text: string): string {
  return text.replace(/^\p{Lu}\p{Ll}* \p{L}[^"\n]*$/gmu, (line) =>
    isSentence(line) ? line.replace(/\. (?=\p{Lu}|[a-z][\w-]{0,40}\d)/gu, '.\n') : line,
  );
}

const sharedMachine =
  /\b(?:on (?!prem)\S|inside|hosted|shar(?:ed?|es|ing)|same|single|nested|all.in.one|one (?:\w+ )?(?:server|host|machine|box|pc))|同一|单机|一台|共用/i;
const hostState =
  /\b(?:dead|broken|faulty|failed|down|off|offline|planned|ordered|retired|decommissioned|spare|not (?:yet|in use|built))\b|故障|下线|停用|计划/i;

/** Whether free text may say that hosts share a machine, or that one is not in service. */
export const isRemarkOnHosts = (text: string): boolean =>
  sharedMachine.test(text) || hostState.test(text);
