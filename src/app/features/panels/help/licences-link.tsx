import { useState } from 'react';

/** The build puts the licences beside the site, or into the page if that is a single file. */
function findLicencesUrl(): string {
  const template = document.querySelector<HTMLTemplateElement>('template#licences');
  if (template === null) return 'licences.txt';
  const text = template.content.textContent;
  return URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' }));
}

export function LicencesLink({ children }: { readonly children: string }) {
  const [url] = useState(findLicencesUrl);
  return (
    <a href={url} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}
