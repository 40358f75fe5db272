#!/usr/bin/env node
/**
 * Becomes dist-cli/quorate.js. Loads the program, and keeps its compiled code for the next run of the
 * same command, which halves the work of a small one. Node 20 has no cache of its own, and the cache of
 * later versions lacks the functions that were compiled when they were first called.
 */
'use strict';
const fs = require('node:fs');
const { createRequire, wrap } = require('node:module');
const path = require('node:path');
const { Script } = require('node:vm');

/** The build fills in the name, which changes with any part of the program. */
const main = 'MAIN_FILE';
const cache = cacheFolder();
const command = /^[a-z]+$/.exec(process.argv[2] ?? '')?.[0] ?? 'other';

/** @type {Map<string, { exports: object }>} */
const loaded = new Map();
/** @type {Map<string, Script>} */
const unsaved = new Map();

/** Undefined if the user has no folder of their own, as under sudo: cached code runs unchecked. */
function cacheFolder() {
  const { NODE_DISABLE_COMPILE_CACHE, XDG_CACHE_HOME, LOCALAPPDATA, HOME } = process.env;
  const own = XDG_CACHE_HOME || LOCALAPPDATA || HOME;
  if (NODE_DISABLE_COMPILE_CACHE || !own || !path.isAbsolute(own)) return undefined;
  if (attempt(() => fs.statSync(own).uid) !== (process.getuid?.() ?? 0)) return undefined;
  const build = `${path.basename(main, '.js')}-${process.version}-${process.arch}`;
  return path.join(own, own === HOME ? '.cache' : '', 'quorate', 'code', build);
}

/**
 * The program works without the cache, so a full or read-only disk is no error.
 *
 * @template Result
 * @param {() => Result} work
 */
function attempt(work) {
  try {
    return work();
  } catch {
    return undefined;
  }
}

/** @param {string} filename */
function load(filename) {
  const known = loaded.get(filename);
  if (known !== undefined) return known.exports;
  const part = { exports: {} };
  loaded.set(filename, part);
  const saved = cache && path.join(cache, `${command}-${path.basename(filename, '.js')}`);
  const cachedData = saved ? attempt(() => fs.readFileSync(saved)) : undefined;
  const script = new Script(wrap(fs.readFileSync(filename, 'utf8')), { filename, cachedData });
  if (saved && script.cachedDataRejected !== false) unsaved.set(saved, script);
  const folder = path.dirname(filename);
  const outside = createRequire(filename);
  const required = (/** @type {string} */ id) =>
    id.startsWith('.') ? load(path.join(folder, id)) : outside(id);
  script.runInThisContext()(part.exports, required, part, filename, folder);
  return part.exports;
}

/** @param {string} folder */
function save(folder) {
  // Only the newest build stays.
  if (!fs.existsSync(folder)) fs.rmSync(path.dirname(folder), { recursive: true, force: true });
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const [file, script] of unsaved) {
    // Another run must never read half a file.
    fs.writeFileSync(`${file}.${process.pid}`, script.createCachedData());
    fs.renameSync(`${file}.${process.pid}`, file);
  }
}

process.once('exit', () => {
  if (cache !== undefined && unsaved.size > 0) attempt(() => save(cache));
});
load(path.join(__dirname, main));
