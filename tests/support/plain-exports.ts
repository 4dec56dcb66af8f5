import type { Plugin } from 'vite';

/**
 * Replaces the getters of a module's exports with their values. Its source is copied into each module, so it must not
 * use anything outside itself.
 */
function replaceGetters(exports: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(exports)) {
    // In a cycle of imports, a name that is exported again may have no value yet.
    if (value !== undefined) Object.defineProperty(exports, name, { value, writable: true });
  }
  // V8 stores this object as a hash table. It chooses a faster layout once it looks up names in it as a prototype.
  const heir = Object.create(exports) as typeof exports;
  for (const _ in heir) break;
}

/**
 * Makes calls between modules about as fast in Vitest as in a build. Vitest reads each imported name through a getter,
 * which keeps V8 from inlining the call.
 */
export const plainExportsPlugin: Plugin = {
  name: 'plain-exports',
  enforce: 'post',
  transform: {
    filter: { id: { include: /\.tsx?$/, exclude: /node_modules|\.test\.ts$/ } },
    // Code that is only appended leaves the source map valid.
    handler: (code) => ({
      code: `${code}\n;(${String(replaceGetters)})(__vite_ssr_exports__);`,
      map: null,
    }),
  },
};
