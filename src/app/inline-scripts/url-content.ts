/** Returns the scenario or lesson that the URL names in its hash or path, or an empty list if it names neither. */
export function contentInUrl(): readonly [kind?: 'scenario' | 'lesson', name?: string] {
  const match =
    /^#(scenario|lesson)=(.+)/.exec(location.hash) ??
    /\/(scenario|lesson)\/([^/]+)(?:\/|\/index\.html)?$/.exec(location.pathname);
  return match === null ? [] : (match.slice(1) as ['scenario' | 'lesson', string]);
}
