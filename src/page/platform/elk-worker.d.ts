/** elkjs has types only for its unminified worker. */
declare module 'elkjs/lib/elk-worker.min.js';
