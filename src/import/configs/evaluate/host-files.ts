import { hole } from '../text/template.ts';
import { toJsRegexReplacement } from './filters.ts';
import { lastPathSegment } from './project.ts';
import { isUnresolved, formatAsPython, type Named } from './values.ts';
import { TooMuchWork, type Work } from './work.ts';

/** Where a file or a command comes from. */
export interface TaskOrigin {
  /** The file of the project: a template, or a list of tasks. */
  readonly source: string;
  /** The playbook that the user starts. */
  readonly playbook: string;
  /** Whether it is uncertain on which hosts the task runs, or what it does there. */
  readonly isUnsure: boolean;
}

export interface PlayedText extends TaskOrigin {
  readonly text: string;
}

/** The limit for files, and separately for commands, on one host. */
const mostOnHost = 2_000;

/** The files that the simulated tasks write on one host, and the commands that they run there. */
export class PlayedFiles {
  readonly files = new Map<string, PlayedText>();
  readonly commands: PlayedText[] = [];
  readonly #work: Work;

  constructor(work: Work) {
    this.#work = work;
  }

  write(path: string, placed: PlayedText): void {
    const before = this.files.get(path);
    // Different content from two playbooks makes the file uncertain, because the user may run only
    // one of them.
    const isRival = before && before.playbook !== placed.playbook && before.text !== placed.text;
    this.#work.spend(20);
    if (this.files.size > mostOnHost) throw new TooMuchWork();
    this.files.set(path, isRival ? { ...placed, isUnsure: true } : placed);
  }

  recordCommand(command: PlayedText): void {
    this.#work.spend(20 + this.files.size);
    if (this.commands.length > mostOnHost) throw new TooMuchWork();
    this.commands.push(command);
    const edits = /\bsed\b/.test(command.text) && /\s-\w?i/.test(command.text);
    for (const [path, file] of this.files) {
      const name = lastPathSegment(path);
      this.#work.spendOnText(command.text.length / 8);
      if (!command.text.includes(name)) continue;
      if (edits) this.files.set(path, { ...file, isUnsure: true });
      else if (name.endsWith('.sh') && !/^(?:chmod|cp|scp|rm|mv|echo)\b/.test(command.text))
        this.commands.push({ ...file, isUnsure: command.isUnsure });
    }
  }

  /**
   * Simulates the Ansible modules `lineinfile`, `blockinfile` and `replace` on the file at `path`.
   */
  edit(module: string, path: string, options: Named, origin: TaskOrigin): void {
    const before = this.files.get(path);
    const lines = before?.text.trimEnd().split('\n') ?? [];
    this.#work.spendOnValue(lines);
    const pattern = options['regexp'] ?? options['regex'];
    const fresh = formatAsPython(options['line'] ?? options['block'] ?? options['content'] ?? '');
    let isUnsure = origin.isUnsure || before?.isUnsure === true;
    const regexFor = (source: unknown, line: string): RegExp | undefined => {
      const made = isUnresolved(source)
        ? undefined
        : this.#work.compileRegex(formatAsPython(source), 'g', line.length);
      if (made === undefined) isUnsure = true;
      this.#work.spend(5);
      return made;
    };
    const lastMatchIndex = (source: unknown): number =>
      source === undefined ? -1 : lines.findLastIndex((x) => regexFor(source, x)?.test(x));
    if (module === 'replace') {
      const to = toJsRegexReplacement(options['replace']);
      for (const [at, line] of lines.entries()) {
        this.#work.spendOnText((line.length * to.length) / 8);
        lines[at] = line.replace(regexFor(pattern, line) ?? hole, to);
      }
      if (options['after'] !== undefined || options['before'] !== undefined) isUnsure = true;
    } else {
      const found = pattern === undefined ? lines.indexOf(fresh) : lastMatchIndex(pattern);
      const after = lastMatchIndex(options['insertafter']);
      const place = after >= 0 ? after + 1 : lastMatchIndex(options['insertbefore']);
      if (options['state'] === 'absent') lines.splice(found, found < 0 ? 0 : 1);
      else if (found >= 0) lines[found] = fresh;
      else lines.splice(place < 0 ? lines.length : place, 0, fresh);
      if (options['backrefs'] !== undefined) isUnsure = true;
    }
    const text = this.#work.spendOnValue(`${lines.join('\n')}\n`);
    this.files.set(path, { ...(before ?? origin), text, isUnsure });
  }
}
