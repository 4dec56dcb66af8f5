import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

/** Removes comments and indentation from the HTML, which Vite leaves as it is. */
export const minifyHtmlPlugin: Plugin = {
  name: 'minify-html',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html) => html.replaceAll(/<!-- \w.*? -->/g, '').replaceAll(/\n\s+/g, '\n'),
  },
};

/**
 * Inlines the initial style sheets, so that the first paint does not wait for another file. Paths in a style sheet are
 * relative to that file.
 */
export const inlineStylesPlugin: Plugin = {
  name: 'inline-styles',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) =>
      html.replaceAll(/<link rel="stylesheet"[^>]*href="\.\/([^"]*)">/g, (link, name: string) => {
        const sheet = bundle[name];
        if (sheet?.type !== 'asset') return link;
        delete bundle[name];
        for (const file of Object.values(bundle)) {
          if (file.type === 'chunk') file.viteMetadata?.importedCss.delete(name);
        }
        return `<style>${String(sheet.source).replaceAll('url(./', 'url(./assets/').trim()}</style>`;
      }),
  },
};

/**
 * The security policy of the built page. Scripts and styles must come from its own site or be part of the page. It may
 * send HTTP requests anywhere, because real nodes can be anywhere, and other sites may embed it.
 */
export const securityPolicyPlugin: Plugin = {
  name: 'security-policy',
  apply: 'build',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const page = Object.values(bundle).find(({ fileName }) => fileName.endsWith('.html'));
      if (page?.type !== 'asset') return;
      const html = String(page.source);
      const policy = [
        "default-src 'self'",
        `script-src 'self' ${hashInlineCode(html, /<script(?: type="module")?>([\s\S]*?)<\/script>/g)}`,
        `style-src 'self' ${hashInlineCode(html, /<style>([\s\S]*?)<\/style>/g)}`,
        "img-src 'self' data:",
        "font-src 'self' data:",
        'connect-src http: https:',
        "object-src 'none'",
        "base-uri 'self'",
      ].join('; ');
      const charset = '<meta charset="utf-8" />';
      page.source = html.replace(
        charset,
        `${charset}\n    <meta http-equiv="Content-Security-Policy" content="${policy}" />`,
      );
    },
  },
};

/**
 * Returns the Content Security Policy hashes of inline scripts or styles. The browser blocks code that changes
 * afterwards.
 */
function hashInlineCode(html: string, inline: RegExp): string {
  return Array.from(html.matchAll(inline), ([, text = '']) => {
    const hash = createHash('sha256').update(text).digest('base64');
    return `'sha256-${hash}'`;
  }).join(' ');
}
