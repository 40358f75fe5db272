// The elkjs worker handles all messages itself.
import 'elkjs/lib/elk-worker.min.js';
