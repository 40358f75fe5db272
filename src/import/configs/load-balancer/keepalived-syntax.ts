import { StatementTree, type Statement } from './statements.ts';

/**
 * Splits a text like keepalived: a statement ends with its line, or with a brace. `#` and `!` start
 * a comment anywhere outside quotes, even in the middle of a word.
 */
export function parseKeepalived(text: string): readonly Statement[] {
  const tree = new StatementTree();
  for (const [at, line] of text.split('\n').entries()) {
    for (const [word] of line.matchAll(/"[^"]*"?|[!#].*|[^\s"!#]+/g)) {
      if (/^[!#]/.test(word)) break;
      // An unclosed quote becomes a statement of its own, which has no known form.
      if (/^"[^"]*$/.test(word)) tree.addStray('"', at + 1);
      if (word.startsWith('"')) tree.addWord(word.replaceAll('"', ''), at + 1);
      else addUnquoted(tree, word, at + 1);
    }
    tree.endStatement();
  }
  return tree.finish();
}

/** Adds an unquoted word to the tree, splitting it at braces, as in `track_script{`. */
function addUnquoted(tree: StatementTree, text: string, line: number): void {
  for (const [part] of text.matchAll(/[{}]|[^{}]+/g)) {
    if (part === '{') tree.openBlock(line);
    else if (part === '}') tree.closeBlock(line);
    else tree.addWord(part, line);
  }
}
