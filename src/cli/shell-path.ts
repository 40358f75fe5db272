/** A path for a command that users paste into any shell, or `placeholder` if shells quote it differently. */
export function pastablePath(path: string, placeholder: string): string {
  return /^(?!-)[\p{L}\p{N}_./\\: ()（）+,@-]+$/u.test(path) ? path : placeholder;
}

/** Quotes a word unless it is plain. sh, cmd and PowerShell all understand double quotes. */
export function shellArgument(word: string): string {
  if (/^[\p{L}\p{N}_./\\:=+-]+$/u.test(word)) return word;
  return /["$`!]/.test(word) ? `'${word.replaceAll("'", String.raw`'\''`)}'` : `"${word}"`;
}
