import { StatementTree, type Statement } from './statements.ts';

/**
 * Splits a text like NGINX: a statement ends with `;` or a brace. A `#` starts a comment only where
 * a word could start.
 */
export function parseNginx(text: string): readonly Statement[] {
  const tree = new StatementTree();
  let line = 1;
  let last = '';
  const tokens =
    /\n|#[^\n]*|[;{}]|"(?:\\[^]|[^"\\])*"?|'(?:\\[^]|[^'\\])*'?|(?:\$\{|\\[^]|[^\s;{}"'\\])+|\\/g;
  for (const [token] of text.matchAll(tokens)) {
    // After a `;`, a brace belongs to no statement.
    if (token === '{' && last === ';') tree.addWord(token, line);
    if (!/^[\n#]/.test(token)) last = token;
    if (token === '\n') line += 1;
    else if (token === ';') tree.endStatement();
    else if (token === '{') tree.openBlock(line);
    else if (token === '}') {
      tree.endWithoutSemicolon();
      tree.closeBlock(line);
    } else if (!token.startsWith('#')) {
      const quote = /^["']/.exec(token)?.[0];
      const inner =
        quote === undefined ? token : token.slice(1, token.endsWith(quote) ? -1 : undefined);
      tree.addWord(inner.replace(/\\([^])/g, '$1'), line);
      line += token.split('\n').length - 1;
    }
  }
  tree.endWithoutSemicolon();
  return tree.finish();
}
