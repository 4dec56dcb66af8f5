/** Returns the URL of the published folder, with a trailing slash. Throws if `site` is not a web address. */
export function parseSiteUrl(site: string): string {
  if (!/^https?:\/\//i.test(site) || !URL.canParse(site))
    throw new Error(
      `SITE must be an address such as https://example.org/raft/, but it is "${site}".`,
    );
  const { origin, pathname } = new URL(site);
  return `${origin}${pathname.replace(/\/index\.html$|\/*$/, '/')}`;
}
