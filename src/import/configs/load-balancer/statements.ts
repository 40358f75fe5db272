import { hasPlaceholder } from '../text/placeholder.ts';

/** A statement of keepalived or NGINX: its words, and the statements in its braces. */
export interface Statement {
  readonly words: readonly string[];
  /** Line of its first word, from 1. */
  readonly line: number;
  readonly block?: readonly Statement[];
}

/** The statements that start with a keyword, in order. */
export function findStatements(
  block: readonly Statement[] | undefined,
  keyword: string,
): Statement[] {
  return (block ?? []).filter(({ words }) => words[0] === keyword);
}

/** The last statement that starts with a keyword. Only that one applies. */
export function lastStatement(
  block: readonly Statement[] | undefined,
  keyword: string,
): Statement | undefined {
  return findStatements(block, keyword).at(-1);
}

/** The word after a keyword. */
export function statementValue(
  block: readonly Statement[] | undefined,
  keyword: string,
): string | undefined {
  return lastStatement(block, keyword)?.words[1];
}

export function statementNumber(
  block: readonly Statement[] | undefined,
  keyword: string,
): number | undefined {
  const value = statementValue(block, keyword);
  return value !== undefined && /^[+-]?\d+(?:\.\d+)?$/.test(value) ? Number(value) : undefined;
}

/**
 * Returns the number after `keyword`, or undefined if the value is a placeholder.
 * @param usual the program's default, used if there is no number
 */
export function numberOrDefault(
  block: readonly Statement[] | undefined,
  keyword: string,
  usual: number | undefined,
): number | undefined {
  if (hasPlaceholder(statementValue(block, keyword) ?? '')) return undefined;
  return statementNumber(block, keyword) ?? usual;
}

/**
 * Builds the tree of statements while a text is read. A brace without a partner becomes a statement
 * of its own, which has no known form.
 */
export class StatementTree {
  readonly #root: Statement[] = [];
  readonly #open: Statement[][] = [this.#root];
  #words: string[] = [];
  #line = 0;

  addWord(word: string, line: number): void {
    if (this.#words.length === 0) this.#line = line;
    this.#words.push(word);
  }

  /** Ends the current statement, if there is one. */
  endStatement(): void {
    if (this.#words.length > 0) this.#add({ words: this.#words, line: this.#line });
  }

  /** Opens the block of the last statement, even if a line has ended in between. */
  openBlock(line: number): void {
    const siblings = this.#open.at(-1) ?? this.#root;
    const before = this.#words.length === 0 ? siblings.at(-1) : undefined;
    const block: Statement[] = [];
    if (before !== undefined && before.block === undefined) {
      siblings[siblings.length - 1] = { ...before, block };
    } else {
      this.#add({ words: this.#words, line: this.#words.length === 0 ? line : this.#line, block });
    }
    this.#open.push(block);
  }

  /** Ends a statement of NGINX that lacks its `;`, and adds that `;` as an unknown statement. */
  endWithoutSemicolon(): void {
    if (this.#words.length === 0) return;
    this.endStatement();
    this.#add({ words: [';'], line: this.#line });
  }

  /** Adds a character that is out of place as a statement, without ending the current one. */
  addStray(character: string, line: number): void {
    this.#open.at(-1)?.push({ words: [character], line });
  }

  closeBlock(line: number): void {
    this.endStatement();
    if (this.#open.length > 1) this.#open.pop();
    else this.#add({ words: ['}'], line });
  }

  finish(): readonly Statement[] {
    const line = this.#root.at(-1)?.line ?? 1;
    return this.#open.length > 1 ? [...this.#root, { words: ['{'], line }] : this.#root;
  }

  #add(statement: Statement): void {
    this.#open.at(-1)?.push(statement);
    this.#words = [];
  }
}
