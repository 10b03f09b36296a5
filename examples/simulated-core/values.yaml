# Where you have pushed Trimtab's image, with its tag.
image: ""
