interface Open {
  readonly kind: 'body' | 'object' | 'brackets' | 'string';
  /** Whether a value has begun on this line. */
  isInValue: boolean;
}

const codeToken = /#.*|\/\/.*|\/\*|<<-?[A-Za-z_][\w-]*\n|\{\s*for\s|[^]/y;
const stringToken = /\\.|\$\$\{|%%\{|[$%]\{|[^]/y;

/**
 * Returns the same HCL with each value of an object in parentheses, and the same line numbers. The
 * grammar ignores line breaks, and would take `(x)` in `{ a = f(x) }` for the next key. Comments are
 * removed, and here-documents become an unknown name, because no fact is in them.
 */
export function parenthesizeValues(text: string): string {
  const root: Open = { kind: 'body', isInValue: false };
  const open: Open[] = [];
  const parts: string[] = [];
  for (let at = 0; at < text.length;) {
    const top = open.at(-1) ?? root;
    const pattern = top.kind === 'string' ? stringToken : codeToken;
    pattern.lastIndex = at;
    const [token = ' '] = pattern.exec(text) ?? [];
    const enter = (kind: Open['kind']): void => void open.push({ kind, isInValue: false });
    const start = at;
    let written = token;
    at += token.length;
    if (top.kind === 'string') {
      if (token === '"') open.pop();
      else if (/^[$%]\{$/.test(token)) enter('brackets');
    } else if (/^(?:#|\/\/)/.test(token)) written = '';
    else if (token === '/*' || token.startsWith('<<')) {
      const end =
        token === '/*'
          ? /\*\//g
          : new RegExp(`^[ \\t]*${token.replace(/^<<-?/, '').trim()}[ \\t]*$`, 'gm');
      end.lastIndex = at;
      at = end.exec(text) === null ? text.length : end.lastIndex;
      const breaks = text.slice(start, at).replace(/[^\n]/g, '');
      written = token === '/*' ? breaks : `(unknown${breaks})`;
    } else if (token === '"') enter('string');
    else if (token === '{') enter(top.kind === 'body' && !top.isInValue ? 'body' : 'object');
    else if (/^[([{]/.test(token)) enter('brackets');
    else if (/^[\n,)\]}]$/.test(token)) {
      if (top.kind === 'object' && top.isInValue) written = token === '\n' ? '),\n' : `)${token}`;
      top.isInValue = false;
      if (token !== '\n' && token !== ',') open.pop();
    } else if ((token === '=' || token === ':') && !top.isInValue) {
      top.isInValue = true;
      if (top.kind === 'object') written = '=(';
    }
    parts.push(written);
  }
  return parts.join('');
}
