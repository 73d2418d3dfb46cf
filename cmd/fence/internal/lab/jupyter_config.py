# JupyterLab sanitises its HTML export, and nbconvert then prints paragraphs and headings as raw tags.
# These elements only give text a structure; scripts, styles, forms and frames stay forbidden.
import contextlib

with contextlib.suppress(ImportError):  # a Jupyter without nbconvert exports nothing
    import bleach

    harmless: str = """p br hr h1 h2 h3 h4 h5 h6 caption colgroup col thead tbody tfoot th dl dt dd small sub sup
        del kbd details summary figure figcaption progress img"""
    bleach.ALLOWED_TAGS = [*bleach.ALLOWED_TAGS, *harmless.split()]
    bleach.ALLOWED_ATTRIBUTES.update(img=["src", "alt"], td=["colspan", "rowspan"], th=["colspan", "rowspan"])
