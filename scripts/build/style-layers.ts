import type { Plugin } from 'postcss';

/**
 * The CSS cascade layers, lowest priority first, each with the folder of its style sheets. The deepest matching folder
 * wins.
 */
const LAYERS = {
  base: 'src/app/ui/styles/',
  ui: 'src/app/ui/',
  diagrams: 'src/app/diagrams/',
  features: 'src/app/features/',
  shell: 'src/app/shell/',
  states: 'src/app/ui/styles/states/',
  layout: 'src/app/shell/layout/',
};

function layerOf(file: string): string | undefined {
  return Object.entries(LAYERS)
    .filter(([, folder]) => file.replaceAll('\\', '/').includes(folder))
    .toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0];
}

/** Puts each rule into the layer of its sheet's folder. */
export const styleLayersPlugin: Plugin = {
  postcssPlugin: 'style-layers',
  OnceExit(root, { AtRule }) {
    const layers = Object.keys(LAYERS).map(
      (params) => new AtRule({ name: 'layer', params, nodes: [] }),
    );
    // Choose the layer for each rule separately, because after `@import` one root holds the rules of several files.
    root.each((node) => {
      const name = layerOf(node.source?.input.file ?? '');
      layers.find(({ params }) => params === name)?.append(node);
    });
    // Append even the empty layers. Every style sheet then declares the full layer order, so any sheet can load first.
    root.append(layers);
  },
};
