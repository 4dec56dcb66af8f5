const findScriptList = () => document.getElementById('main-scripts') as HTMLMetaElement;

/** Returns the URLs of the main scripts, entry first. There are none in development and in the single file. */
export const listMainScripts = (): readonly string[] =>
  JSON.parse(findScriptList().content) as string[];

/** Starts to download the main scripts without running them, unless an inline script has already done so. */
export function requestMainScripts(): void {
  const { dataset } = findScriptList();
  if ('requested' in dataset) return;
  dataset['requested'] = '';
  for (const href of listMainScripts()) addLinkElement('modulepreload', href);
}

export function addLinkElement(rel: 'modulepreload' | 'stylesheet', href: string): HTMLLinkElement {
  return document.head.appendChild(Object.assign(document.createElement('link'), { rel, href }));
}
