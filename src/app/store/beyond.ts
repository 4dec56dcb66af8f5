/*
 * What the page needs for capabilities, bugs and real nodes. It opens without this. Every module that can bring one of
 * them into a run imports it, so no moment is ever shown without its sentence.
 */
import '../../teaching/explain/capability-situations.js';
import '../../i18n/catalogs/beyond.js';
import '../../core/raft/capabilities.js';
