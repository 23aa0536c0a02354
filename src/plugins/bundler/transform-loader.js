/** The loader behind `sourceTransformLoaderRule` in lazy-assets.ts. It's plain JavaScript because the bundler loads it directly. */
export default function transformLoader(source) {
  const { transform, watchedFolder } = this.getOptions();
  if (watchedFolder !== undefined) this.addContextDependency(watchedFolder);
  return transform(source);
}
