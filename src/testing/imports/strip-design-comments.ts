/** A Mermaid text without the comments that carry its design. */
export function stripDesignComments(text: string): string {
  return text.replace(/^[ \t>]*%%[ \t]*quorate\d+(?::|\+|-view:|-drawn:)[^\n]*(?:\n|$)/gm, '');
}
