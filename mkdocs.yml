# The manual as a site that works from a folder, without a server or a network. docs/testing.md has the commands.
# There is no `nav` here: the hook takes it from the list in docs/README.md, which the console uses too.
site_name: Hotfleet manual
site_dir: target/manual
use_directory_urls: false
strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
hooks: [packaging/manual/hooks.py]
theme:
  name: readthedocs
  custom_dir: packaging/manual/theme
  highlightjs: false # it would be fetched from the internet
  navigation_depth: 2
  sticky_navigation: false # it would scroll the search box out of sight
extra_css: [manual.css]
markdown_extensions:
  - pymdownx.escapeall
  - pymdownx.highlight: {use_pygments: false}
  - pymdownx.superfences
  - toc:
      permalink: '#'
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
